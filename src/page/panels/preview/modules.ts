// This build is plain JavaScript, so it needs no WebAssembly and works under any content security policy.
import { parse, type ImportSpecifier } from 'es-module-lexer/minimal/js'

/**
 * The ES modules of a page. The frame cannot load any, but its import map can contain them: each file of the lab under
 * its own address, as a data: module. Their imports become absolute addresses, because relative ones do not work in a
 * data: module.
 */
export function moduleGraph(textOf: (url: string) => Promise<string | null>, bare: Record<string, string>) {
  const files = new Map<string, string>()
  const asked = new Set<string>()

  const resolve = (specifier: string, from: string): string => {
    if (/^(\.{0,2}\/|[a-z]+:)/i.test(specifier)) return new URL(specifier, from).href
    const folder = Object.keys(bare).find((key) => key.endsWith('/') && specifier.startsWith(key))
    return (
      bare[specifier] ?? (folder === undefined ? specifier : new URL(specifier.slice(folder.length), bare[folder]).href)
    )
  }
  /** Returns the text with absolute addresses, once all its imports are available. */
  async function link(text: string, from: string): Promise<string> {
    const urls: string[] = []
    let linked = ''
    let copied = 0
    for (const { start, end, specifier } of referencesIn(text)) {
      const url = specifier === null ? from : resolve(specifier, from)
      if (specifier !== null) urls.push(url)
      linked += text.slice(copied, start) + JSON.stringify(url)
      copied = end
    }
    await Promise.all(urls.map(add))
    return linked + text.slice(copied)
  }
  async function add(url: string): Promise<void> {
    if (asked.has(url) || /^(data|blob):/.test(url)) return
    asked.add(url)
    const text = await textOf(url)
    if (text !== null) files.set(url, await link(text, url))
  }
  return {
    link,
    importMap: (): string =>
      JSON.stringify({
        imports: Object.fromEntries(
          [...files].map(([url, text]) => [url, `data:text/javascript;charset=utf-8,${encodeURIComponent(text)}`]),
        ),
      }),
  }
}

/** The place of an import's string literal, or of `import.meta.url`, which has no specifier. */
interface Reference {
  start: number
  end: number
  specifier: string | null
}

/** What the lexer reports in place of the position of a dynamic import. */
const [STATIC, META] = [-1, -2]

function referencesIn(text: string): Reference[] {
  return importsIn(text).flatMap(({ n: specifier, s: start, e: end, d: kind }): Reference[] => {
    if (kind === META) {
      const property = /^\s*\??\.\s*url(?![\w$])/.exec(text.slice(end))?.[0]
      return property === undefined ? [] : [{ start, end: end + property.length, specifier: null }]
    }
    if (specifier === undefined) return []
    // Only a dynamic import's range includes the quotes.
    return [kind === STATIC ? { start: start - 1, end: end + 1, specifier } : { start, end, specifier }]
  })
}

function importsIn(text: string): readonly ImportSpecifier[] {
  try {
    return parse(text)[0]
  } catch {
    // The module stays as it is, and the browser reports its syntax error.
    return []
  }
}
