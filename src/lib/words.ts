const APOSTROPHES = /['’`]/g
const WORD = /(?:[\p{L}\p{N}]\p{M}*)+/gu

/** The runs of letters and digits in a text of any script, in lower case. */
export const listWords = (text: string): string[] =>
  text.normalize('NFKC').toLowerCase().replace(APOSTROPHES, '').normalize().match(WORD) ?? []
