/** The files of a project keep their byte order marks, which Python, Docker and editors skip. */
export const withoutBom = (text: string): string => text.replace(/^\uFEFF/, '')
