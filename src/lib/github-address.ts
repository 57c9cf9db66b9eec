import { percentDecode } from './percent-decode.ts'

/** A repository on GitHub, or a folder or file in it. */
export interface GitHubAddress {
  owner: string
  repo: string
  /**
   * The segments of a branch, tag or commit, followed by those of a path. A branch may have slashes in its name, so only
   * GitHub knows where the path begins. Empty for the default branch.
   */
  refAndPath: string[]
}

const HOST = /^(?:(?:git\+)?(?:https?|ssh|git):\/\/)?(?:[^@/]+@)?([a-z\d-]+(?:\.[a-z\d-]+)+)(?::\d+\/|[:/]|$)/i
const PAGES = ['github.com', 'www.github.com', 'github.dev']
const RAW = 'raw.githubusercontent.com'
const EXAMPLE = 'Enter a repository as owner/name, or paste its address from GitHub.'

/** Reads an address in any form in which people copy one. Throws an Error with a message for the learner. */
export function parseGitHubAddress(text: string): GitHubAddress {
  const bare = text
    .trim()
    .replace(/^(?:\$ )?(?:git|gh repo) clone\s+(\S+)(?:\s+\S+)?$/, '$1')
    .replace(/^[<"'`](.*)[>"'`]$/, '$1')
    .replace(/^.*#\/playground\/github\/|^github:/, '')
    .replace(/[?#].*/s, '')
  const [prefix = '', host] = HOST.exec(bare) ?? []
  const isRaw = host?.toLowerCase() === RAW
  if (host !== undefined && !isRaw && !PAGES.includes(host.toLowerCase()))
    throw new Error(
      `Only repositories on github.com can be imported, and this address is on ${host}. Download the project as a zip, and import that.`,
    )
  const [owner = '', name = '', ...rest] = bare.slice(prefix.length).split('/').filter(Boolean).map(percentDecode)
  const repo = name.replace(/\.git$/, '')
  const refAndPath = (isRaw ? rest : refAndPathIn(rest)).flatMap((segment) => segment.split('/'))
  const isValid =
    /^[a-z\d][\w-]*$/i.test(owner) &&
    /^[\w.-]+$/.test(repo) &&
    [repo, ...refAndPath].every((segment) => !/^\.{0,2}$/.test(segment) && segment.isWellFormed())
  if (!isValid) throw new Error(bare === '' ? EXAMPLE : `This is not the address of a repository. ${EXAMPLE}`)
  const isQualified = refAndPath[0] === 'refs' && /^(heads|tags)$/.test(refAndPath[1] ?? '')
  return { owner, repo, refAndPath: isQualified ? refAndPath.slice(2) : refAndPath }
}

/** Reads what follows the repository's name in the address of one of its pages. */
function refAndPathIn([page, ...rest]: string[]): string[] {
  if (page === undefined) return []
  if (['tree', 'blob', 'raw', 'blame', 'edit', 'commit', 'commits'].includes(page)) return rest
  if (page === 'archive') return [rest.join('/').replace(/\.(zip|tar\.gz)$/, '')]
  if (page === 'releases' && rest[0] === 'tag') return rest.slice(1)
  if (['issues', 'pulls', 'actions', 'wiki', 'branches', 'tags'].includes(page)) return []
  throw new Error(
    page === 'pull'
      ? 'This is the address of a pull request. Open its branch on GitHub, and paste that address.'
      : 'This address names no branch, tag or commit. Open the code on GitHub, and paste the address of that page.',
  )
}

/** The path of an address on github.com. It also follows `#/playground/github/` in a link that imports it. */
export const gitHubPath = ({ owner, repo, refAndPath }: GitHubAddress): string =>
  [owner, repo, ...(refAndPath.length > 0 ? ['tree', ...refAndPath] : [])].map(encodeURIComponent).join('/')
