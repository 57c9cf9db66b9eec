/** The file with the licence notices, at the top of every site and package. */
export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt'

/** A place where a message names a page of the manual, such as "(docs/projects/COMPOSE.md, Servers)". */
interface ManualReference {
  from: number
  to: number
  /** The page's path in the repository. */
  file: string
  /** '' for the top of the page. */
  anchor: string
}

/** Only the manual's own folders match, because a learner's project may have a docs folder too. */
const REFERENCE =
  /(?<![\w/.-])(docs\/(?:(?:learning|teaching|projects)\/[A-Z-]+|CLI|UPGRADING)\.md)(?:, ([\w ]+)(?=\)))?/g

/** Returns the anchor that GitHub gives a heading. */
export const slugifyHeading = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(' ', '-')

/** Finds the pages that a message names. A message has their paths, and gets its links where it is displayed. */
export const manualReferences = (text: string): ManualReference[] =>
  [...text.matchAll(REFERENCE)].map(({ 0: whole, 1: file = '', 2: heading = '', index }) => ({
    from: index,
    to: index + whole.length,
    file,
    anchor: slugifyHeading(heading),
  }))

/** Returns the route of a page in a site, such as /manual/projects/compose/:servers. */
export function manualRoute(file: string, anchor = ''): string {
  const page = file === 'docs/README.md' ? '' : `/${file.replace(/^docs\/|\.md$/g, '').toLowerCase()}`
  return atHeading(`/manual${page}`, anchor)
}

export const atHeading = (route: string, anchor: string): string => (anchor ? `${route}/:${anchor}` : route)

/** The words to search for follow this route. */
export const MANUAL_SEARCH = '/manual/search/'
