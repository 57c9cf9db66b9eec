const SIMPLE: Record<string, string> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
}

/** Replaces backslash escapes, as `printf`, `echo -e` and $'...' do. */
export const expandEscapes = (text: string): string =>
  text.replace(/\\(0[0-7]{0,3}|[1-7][0-7]{0,2}|x[\da-fA-F]{1,2}|[^])/g, (all, escape: string) => {
    if (/^[0-7]/.test(escape)) return String.fromCharCode(parseInt(escape, 8))
    if (escape.length > 1) return String.fromCharCode(parseInt(escape.slice(1), 16))
    return SIMPLE[escape] ?? all
  })
