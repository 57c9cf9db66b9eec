/** Strings and comments. One that is never closed ends with its line, or with the file. */
const NOT_CODE = /"""[^]*?(?:"""|$)|'''[^]*?(?:'''|$)|"(?:[^"\\\n]|\\[^])*"?|'(?:[^'\\\n]|\\[^])*'?|#.*/g

/** Removes strings and comments from Python source. Every line keeps its number. */
export const stripStringsAndComments = (source: string): string =>
  source.replaceAll(NOT_CODE, (text) => text.replaceAll(/[^\n]+/g, ''))
