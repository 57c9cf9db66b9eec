import { createHash } from 'node:crypto'

/**
 * A stand-in for api.github.com and raw.githubusercontent.com, after these pages of https://docs.github.com/en/rest:
 * "Get a commit", "Get a tree", "Rate limits for the REST API", "Using CORS and JSONP to make cross-origin requests",
 * and "Best practices" on redirects.
 */

/** A file's content, a symbolic link or a submodule. */
type Item = string | Uint8Array | { link: string } | { submodule: string }
export type Commit = Record<string, Item>

const sha1 = (text: string): string => createHash('sha1').update(text).digest('hex')
const EXPOSED = 'ETag, Link, Location, Retry-After, X-RateLimit-Limit, X-RateLimit-Remaining, X-RateLimit-Reset'

export class MockGitHub {
  readonly requests: string[] = []
  /** Old names of repositories. */
  readonly renamed = new Map<string, string>()
  remaining = 60
  /** In seconds since 1970. */
  reset = 1_800_000_000
  limitStatus: 403 | 429 = 403
  hasCors = true
  /** A recursive tree is truncated after so many entries. */
  mostEntries = 100_000
  /** May respond in place of the raw host, or delay it. */
  onRaw: (path: string) => Promise<Response | undefined> | Response | undefined = () => undefined
  readonly #refs = new Map<string, Map<string, string>>()
  readonly #trees = new Map<string, Commit>()

  /** Creates a repository, or moves its refs. The first ref is the default branch. Returns that one's commit. */
  push(name: string, refs: Record<string, Commit>): string {
    const known = this.#refs.get(name) ?? new Map<string, string>()
    this.#refs.set(name, known)
    for (const [i, [ref, commit]] of Object.entries(refs).entries()) {
      const sha = this.#store(commit)
      for (const key of [ref, sha, sha.slice(0, 7), ...(i === 0 ? ['HEAD'] : [])]) known.set(key, sha)
    }
    return known.get('HEAD') ?? ''
  }

  get apiRequests(): string[] {
    return this.requests.filter((url) => url.startsWith('https://api.'))
  }

  /** Follows redirects, as a browser does. */
  readonly fetch = async (url: string, init: RequestInit): Promise<Response> => {
    init.signal?.throwIfAborted()
    const response = await this.respond(new Request(url, init))
    return response.status === 301 ? this.fetch(response.headers.get('location')!, init) : response
  }

  async respond(request: Request): Promise<Response> {
    this.requests.push(request.url)
    const url = new URL(request.url)
    const isApi = url.host === 'api.github.com'
    const response = isApi ? this.#limited(request, url) : await this.#raw(request, url)
    if (this.hasCors) response.headers.set('access-control-allow-origin', '*')
    if (this.hasCors && isApi) response.headers.set('access-control-expose-headers', EXPOSED)
    return response
  }

  #store(commit: Commit): string {
    const sha = sha1(`${this.#trees.size}`)
    this.#trees.set(sha, commit)
    return sha
  }

  #limited(request: Request, url: URL): Response {
    const response =
      this.remaining === 0 ? error(this.limitStatus, 'API rate limit exceeded for 192.0.2.1.') : this.#api(request, url)
    this.remaining = Math.max(0, this.remaining - 1)
    response.headers.set('x-ratelimit-limit', '60')
    response.headers.set('x-ratelimit-remaining', String(this.remaining))
    response.headers.set('x-ratelimit-reset', String(this.reset))
    return response
  }

  #api(request: Request, url: URL): Response {
    const [, name = '', endpoint, last = ''] =
      /^\/repos\/([^/]+\/[^/]+)\/(commits|git\/trees)\/(.+)/.exec(url.pathname) ?? []
    const moved = this.renamed.get(name)
    if (moved) return new Response(null, { status: 301, headers: { location: url.href.replace(name, moved) } })
    const refs = this.#refs.get(name)
    if (refs === undefined) return error(404, 'Not Found')
    if (refs.size === 0) return error(409, 'Git Repository is empty.')
    if (endpoint === 'git/trees') return this.#tree(url, last)
    const sha = refs.get(decodeURIComponent(last))
    if (sha === undefined) return error(422, `No commit found for SHA: ${decodeURIComponent(last)}`)
    return request.headers.get('accept') === 'application/vnd.github.sha' ? new Response(sha) : Response.json({ sha })
  }

  #tree(url: URL, sha: string): Response {
    const items = Object.entries(this.#trees.get(sha) ?? {})
    const isRecursive = url.searchParams.has('recursive')
    const folders = new Set(
      items.flatMap(([path]) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index))),
    )
    const below = (folder: string): Commit =>
      Object.fromEntries(
        items.flatMap(([path, item]) => (path.startsWith(`${folder}/`) ? [[path.slice(folder.length + 1), item]] : [])),
      )
    const tree = [
      ...[...folders].map((path) => ({ path, mode: '040000', type: 'tree', sha: this.#store(below(path)) })),
      ...items.map(([path, item]) => ({ path, sha: sha1(path), ...describe(item) })),
    ].filter(({ path }) => isRecursive || !path.includes('/'))
    const truncated = isRecursive && tree.length > this.mostEntries
    return Response.json({
      sha,
      url: url.origin + url.pathname,
      tree: truncated ? tree.slice(0, this.mostEntries) : tree,
      truncated,
    })
  }

  async #raw(request: Request, url: URL): Promise<Response> {
    // The raw host refuses preflights.
    if (request.method !== 'GET') return new Response(null, { status: 403 })
    const [, owner, repo, ref = '', ...rest] = url.pathname.split('/').map(decodeURIComponent)
    const item = this.#trees.get(this.#refs.get(`${owner}/${repo}`)?.get(ref) ?? '')?.[rest.join('/')]
    const instead = await this.onRaw(rest.join('/'))
    if (instead) return instead
    const isFile = typeof item === 'string' || item instanceof Uint8Array
    return isFile ? new Response(Buffer.from(item)) : new Response('404: Not Found', { status: 404 })
  }
}

const error = (status: number, message: string): Response => Response.json({ message }, { status })

function describe(item: Item): { mode: string; type: string; size?: number } {
  if (typeof item === 'string' || item instanceof Uint8Array)
    return { mode: '100644', type: 'blob', size: Buffer.byteLength(item) }
  return 'link' in item ? { mode: '120000', type: 'blob', size: item.link.length } : { mode: '160000', type: 'commit' }
}
