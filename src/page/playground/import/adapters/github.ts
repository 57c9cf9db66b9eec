import * as z from 'zod/mini'
import { LIMITS } from '../../../../contract/limits.ts'
import { getParentFolder } from '../../../../lab/paths.ts'
import type { GitHubAddress } from '../../../../lib/github-address.ts'
import { GITHUB_API_URL, fetchFromGitHub, GITHUB_RAW_URL, ZIP_INSTEAD, type Network } from './github-client.ts'
import { SUBMODULE, SYMLINK, type Entry, type Listing } from './listing.ts'

/** Each file takes a request. */
const GITHUB_LIMITS: Listing['limits'] = {
  files: 2000,
  bytes: LIMITS.folderBytes,
  advice: `Use the address of a smaller folder in it, or ${ZIP_INSTEAD}.`,
}
/** The most segments in the name of a branch. Each one costs a request to the API. */
const MAX_REF_SEGMENTS = 6

/** Source: https://docs.github.com/en/rest/git/trees#get-a-tree */
const treeSchema = z.object({
  url: z.optional(z.string()),
  truncated: z.boolean(),
  tree: z.array(
    z.object({ path: z.string(), mode: z.string(), type: z.string(), sha: z.string(), size: z.optional(z.number()) }),
  ),
})
type Tree = z.infer<typeof treeSchema>

interface Repository {
  /** owner/name */
  name: string
  network: Network
  signal: AbortSignal
}

const unexpected = (): Error => new Error(`GitHub sent an unexpected response. Try again later, or ${ZIP_INSTEAD}.`)

/** [PG12] Lists the files of one commit. This usually takes two requests to the API. */
export async function listGitHub(address: GitHubAddress, network: Network, signal: AbortSignal): Promise<Listing> {
  const repository = { name: `${address.owner}/${address.repo}`, network, signal }
  const segments = address.refAndPath.length > 0 ? address.refAndPath : ['HEAD']
  let missing = `${repository.name} has no branch, tag or commit that matches ${segments.join('/')}.`
  for (let length = 1; length <= Math.min(segments.length, MAX_REF_SEGMENTS); length++) {
    const [ref, path] = [segments.slice(0, length).join('/'), segments.slice(length).join('/')]
    const commit = await commitOf(repository, ref)
    if (commit === null) continue
    const listing = await listCommit(repository, commit, path)
    if (listing !== null) return listing
    // The tag v2 and the branch v2/fixes can both exist, so a longer name may still match.
    missing = `${repository.name} has no folder or file ${path} in ${ref}.`
  }
  throw new Error(`${missing} Open it on GitHub, and copy the address from there.`)
}

/** Source: https://docs.github.com/en/rest/commits/commits#get-a-commit */
async function commitOf({ name, network, signal }: Repository, ref: string): Promise<string | null> {
  const { status, body } = await fetchFromGitHub(
    network,
    `${GITHUB_API_URL}/repos/${name}/commits/${encodeURIComponent(ref)}`,
    {
      signal,
      accept: 'application/vnd.github.sha',
      expected: [404, 409, 422],
    },
  )
  if (status === 404)
    throw new Error(
      `GitHub has no public repository ${name}. Check the spelling. If the repository is private, ${ZIP_INSTEAD}.`,
    )
  if (status === 409) throw new Error(`${name} is empty. Push a commit to it, and try again.`)
  if (status === 422) return null
  const sha = new TextDecoder().decode(body).trim()
  if (!/^[\da-f]{40,64}$/.test(sha)) throw unexpected()
  return sha
}

async function treeOf({ name, network, signal }: Repository, sha: string, query = ''): Promise<Tree> {
  const url = `${GITHUB_API_URL}/repos/${name}/git/trees/${encodeURIComponent(sha)}${query}`
  const { body } = await fetchFromGitHub(network, url, { signal, accept: 'application/vnd.github+json' })
  try {
    return treeSchema.parse(JSON.parse(new TextDecoder().decode(body)))
  } catch {
    throw unexpected()
  }
}

/** Lists a folder of a repository that is too large for one response. Returns null if there is no such path. */
async function subtreeOf(repository: Repository, commit: string, path: string): Promise<Tree | null> {
  let [sha, prefix] = [commit, '']
  for (const segment of path.split('/')) {
    const item = (await treeOf(repository, sha)).tree.find((one) => one.path === segment)
    if (item === undefined) return null
    if (item.type !== 'tree') break
    ;[sha, prefix] = [item.sha, `${prefix}${segment}/`]
  }
  const subtree = await treeOf(repository, sha, '?recursive=1')
  return { ...subtree, tree: subtree.tree.map((item) => ({ ...item, path: prefix + item.path })) }
}

/** Returns null if the commit has no such path. */
async function listCommit(repository: Repository, commit: string, path: string): Promise<Listing | null> {
  const whole = await treeOf(repository, commit, '?recursive=1')
  const found = whole.truncated && path !== '' ? await subtreeOf(repository, commit, path) : whole
  if (found === null) return null
  if (found.truncated)
    throw new Error(`${repository.name} has too many files for GitHub to list. ${GITHUB_LIMITS.advice}`)
  const items = found.tree.filter(({ type }) => type !== 'tree')
  const isFile = items.some((item) => item.path === path)
  if (path !== '' && !isFile && !items.some((item) => item.path.startsWith(`${path}/`))) return null

  // The API redirects from a repository's old name, and responds with the new one.
  const name = /\/repos\/([\w-]+\/[\w.-]+)\/git\//.exec(whole.url ?? '')?.[1] ?? repository.name
  const isMoved = name.toLowerCase() !== repository.name.toLowerCase()
  const reasonFor = ({ type, mode }: Tree['tree'][number]): string | undefined =>
    type === 'commit' ? SUBMODULE : mode === '120000' ? SYMLINK : undefined
  return {
    name: name.split('/')[1]!,
    origin: `${name} at ${commit.slice(0, 7)}`,
    entries: items
      .filter((item) => reasonFor(item) === undefined)
      .map(({ path, size = 0 }) => entryOf(repository.network, `${GITHUB_RAW_URL}/${name}/${commit}`, path, size)),
    left: items.flatMap((item) => {
      const why = reasonFor(item)
      return why === undefined ? [] : [{ path: item.path, why }]
    }),
    start: isFile ? getParentFolder(path) : path,
    ...(isFile ? { named: path } : {}),
    notes: isMoved ? [`${repository.name} has moved to ${name}.`] : [],
    limits: GITHUB_LIMITS,
  }
}

const entryOf = (network: Network, base: string, path: string, size: number): Entry => ({
  path,
  size,
  async read(signal) {
    const { body } = await fetchFromGitHub(network, `${base}/${path.split('/').map(encodeURIComponent).join('/')}`, {
      signal,
    })
    if (body.length !== size) throw new Error(`${path} was only partly downloaded. Try again, or ${ZIP_INSTEAD}.`)
    return body
  },
})
