/** Source: nginx/src/http/ngx_http_parse.c and src/core/ngx_string.c */

/** Decodes a path, merges its slashes and resolves its dots. null if it is malformed or leaves the root. */
export function normalizePath(path: string): string | null {
  if (!path.startsWith('/') || /%(?![0-9a-f]{2})|%00/i.test(path)) return null
  const parts = unescapeUri(path).split('/')
  const steps: string[] = []
  for (const part of parts) {
    if (part === '..') {
      if (steps.pop() === undefined) return null
    } else if (part !== '' && part !== '.') steps.push(part)
  }
  return `/${steps.join('/')}${steps.length > 0 && /^\.{0,2}$/.test(parts.at(-1)!) ? '/' : ''}`
}

export const unescapeUri = (text: string): string =>
  text.replace(/%([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))

export const toHexByte = (character: string): string =>
  character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')

export const escapePath = (text: string): string =>
  text.replace(/[^!-~]|["#%<>?\\^`{|}]/g, (one) => `%${toHexByte(one)}`)

export const escapeArgument = (text: string): string =>
  escapePath(text).replace(/[&+;]/g, (one) => `%${toHexByte(one)}`)

/** Splits at the first question mark. The query is null if there is none. */
export function splitQuery(text: string): [path: string, query: string | null] {
  const mark = text.indexOf('?')
  return mark < 0 ? [text, null] : [text.slice(0, mark), text.slice(mark + 1)]
}

export const withQuery = (path: string, query: string): string => (query === '' ? path : `${path}?${query}`)
