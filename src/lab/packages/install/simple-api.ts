import { isRecord } from '../../../lib/is-record.ts'

/**
 * Reads a project's page of a package index, in JSON (PEP 691) or HTML (PEP 503). Source:
 * https://packaging.python.org/en/latest/specifications/simple-repository-api/
 */
export interface IndexFile {
  filename: string
  url: string
  /** '' if the index gives no SHA-256 hash. */
  sha256: string
  /** '' for any version. */
  requiresPython: string
  /** Withdrawn by its author (PEP 592). */
  isYanked: boolean
  /** The hash of the file's METADATA, which the index serves beside it (PEP 658 and 714); '' if there is none. */
  metadataSha256: string
  /** In bytes; 0 if the index does not say. */
  size: number
}

/** A browser sends this header without a preflight request, because it is short and has only safe characters. */
export const ACCEPT = 'application/vnd.pypi.simple.v1+json, application/vnd.pypi.simple.v1+html;q=0.2, text/html;q=0.1'

/** `url`: where the page came from, after redirects. Returns null if it is not a page of version 1 of the API. */
export function readProjectPage(text: string, contentType: string, url: string): IndexFile[] | null {
  if (/^application\/(vnd\.pypi\.simple\.v1\+)?json\b/i.test(contentType)) return fromJson(text, url)
  return /^(text\/html|application\/vnd\.pypi\.simple\.v1\+html)\b/i.test(contentType) ? fromHtml(text, url) : null
}

const isVersion1 = (version: unknown): boolean => version === undefined || /^1(\.|$)/.test(String(version))
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')
const hashOf = (value: unknown): string => /^[0-9a-f]{64}$/.exec(textOf(value).toLowerCase())?.[0] ?? ''

function webAddress(written: string, base: string): URL | null {
  const url = URL.canParse(written, base) ? new URL(written, base) : null
  return url !== null && /^https?:$/.test(url.protocol) ? url : null
}

const withoutFragment = (url: URL): string => url.href.replace(/#.*$/, '')

function fromJson(text: string, base: string): IndexFile[] | null {
  let page: unknown
  try {
    page = JSON.parse(text)
  } catch {
    return null
  }
  if (!isRecord(page) || !Array.isArray(page['files'])) return null
  if (isRecord(page['meta']) && !isVersion1(textOf(page['meta']['api-version']) || undefined)) return null
  const sha256In = (hashes: unknown): string => (isRecord(hashes) ? hashOf(hashes['sha256']) : '')
  return page['files'].filter(isRecord).flatMap((file) => {
    const url = typeof file['url'] === 'string' ? webAddress(file['url'], base) : null
    if (url === null) return []
    return {
      filename: textOf(file['filename']),
      url: withoutFragment(url),
      sha256: sha256In(file['hashes']),
      requiresPython: textOf(file['requires-python']),
      isYanked: Boolean(file['yanked']),
      metadataSha256: sha256In(file['core-metadata'] ?? file['dist-info-metadata']),
      size: typeof file['size'] === 'number' ? file['size'] : 0,
    }
  })
}

function fromHtml(text: string, page: string): IndexFile[] | null {
  const tags = tagsIn(text)
  const all = (name: string) => tags.filter(([tag]) => tag === name).map(([, attributes]) => attributes)
  if (
    !isVersion1(
      all('meta')
        .find((meta) => meta.get('name') === 'pypi:repository-version')
        ?.get('content'),
    )
  )
    return null
  const base = webAddress(all('base')[0]?.get('href') ?? '', page)?.href ?? page
  const sha256In = (written = ''): string => hashOf(/(?:^|[#&])sha256=([^&]*)/.exec(written)?.[1])
  return all('a').flatMap((link) => {
    const url = link.has('href') ? webAddress(link.get('href')!, base) : null
    if (url === null) return []
    return {
      filename: url.pathname
        .slice(url.pathname.lastIndexOf('/') + 1)
        .replaceAll(/%2B/gi, '+')
        .replaceAll('%21', '!'),
      url: withoutFragment(url),
      sha256: sha256In(url.hash),
      requiresPython: link.get('data-requires-python') ?? '',
      isYanked: link.has('data-yanked'),
      metadataSha256: sha256In(link.get('data-core-metadata') ?? link.get('data-dist-info-metadata')),
      size: 0,
    }
  })
}

/** A comment, or an opening tag. Either may be cut off by the end of the text, so that no match is ever given up. */
const TAG = /<!--[\s\S]*?(?:-->|$)|<(a|base|meta)\s((?:"[^"]*"?|'[^']*'?|[^"'>]+)*)/gi
const ATTRIBUTE = /([^\s"'=/]+)(?:\s*=\s*(?:"([^"]*)"?|'([^']*)'?|(\S*)))?/g
const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

const tagsIn = (html: string): [name: string, attributes: Map<string, string>][] =>
  [...html.matchAll(TAG)].map(([, name = '', inside = '']) => [
    name.toLowerCase(),
    new Map(
      [...inside.matchAll(ATTRIBUTE)].map(([, key, double, single, bare]) => [
        key!.toLowerCase(),
        unescaped(double ?? single ?? bare ?? ''),
      ]),
    ),
  ])

const unescaped = (value: string): string =>
  value.replaceAll(/&(?:#(\d{1,4}|x[0-9a-f]{1,4})|(amp|lt|gt|quot|apos));/gi, (_, code?: string, name?: string) =>
    code === undefined ? ENTITIES[name!.toLowerCase()]! : String.fromCharCode(Number(`0${code}`)),
  )
