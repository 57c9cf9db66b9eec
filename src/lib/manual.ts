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
  /(?<![\w/.-])(docs\/(?:(?:learning|teaching|projects|contributing)\/[A-Z-]+|SPEC|CLI|UPGRADING)\.md)(?:, ([\w ]+)(?=\)))?/g

/** Returns the anchor that GitHub gives a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(' ', '-')

/**
 * Finds the pages that a message names. Messages keep these paths, and get their links where they are displayed: some
 * are part of the event log, whose hash must not change.
 */
export const manualReferences = (text: string): ManualReference[] =>
  [...text.matchAll(REFERENCE)].map(({ 0: whole, 1: file = '', 2: heading = '', index }) => {
    const found = { from: index, to: index + whole.length, file, anchor: anchorOf(heading) }
    if (file !== 'docs/SPEC.md') return found
    // Each part of the spec is a page of its own. Its index says where a rule's number is.
    return { ...found, anchor: '', file: /^\D+$/.test(heading) ? `docs/spec/${found.anchor}.md` : file }
  })

/** Returns the route of a page in a site, such as /manual/projects/compose/:servers. */
export function manualRoute(file: string, anchor = ''): string {
  const page = file === 'docs/README.md' ? '' : `/${file.replace(/^docs\/|\.md$/g, '').toLowerCase()}`
  return atHeading(`/manual${page}`, anchor)
}

export const atHeading = (route: string, anchor: string): string => (anchor ? `${route}/:${anchor}` : route)

/** The words to search for follow this route. */
export const MANUAL_SEARCH = '/manual/search/'
