/** Whether an address is that of isolated.html. Some hosts serve it without `.html`. */
export const isIsolatedPage = ({ pathname }: Pick<URL, 'pathname'>): boolean => /\/isolated(\.html)?$/.test(pathname)
