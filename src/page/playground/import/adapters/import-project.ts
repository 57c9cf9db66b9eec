import { getFileText, type Files } from '../../../../contract/files.ts'
import type { LeftOut } from '../../../../contract/folder.ts'
import { withoutExport } from '../../../../lab/export/strip-export.ts'
import type { Site } from '../../../../lab/packages/site.ts'
import { isCluster } from '../../../../lab/read-lab.ts'
import type { ImportedProject, ImportSource, ImportWatcher } from '../stores/import.ts'
import { entryToFile, isFolder, listDropped, listFolder } from './folder.ts'
import type { Network } from './github-client.ts'
import { listGitHub } from './github.ts'
import { findCompatibilityIssues, labNotes, withComposeFile } from './lab-notes.ts'
import { isBelow, getBaseName, relativeTo, SUBMODULE, type Listing } from './listing.ts'
import { readFiles } from './read-files.ts'
import { findRoot, type Root } from './find-root.ts'
import { foldersAbove, filterProjectFiles } from './skip-files.ts'
import { listZip } from './zip.ts'

export interface Browser extends Network {
  language: string
  /** The packages that the page has. */
  site: () => Promise<Site>
}

const ARCHIVE = /\.(zip|7z|rar|tar|tgz|gz|bz2|xz)$/i
const COMPOSE_LIKE = /(^|\/)(docker-)?compose(?![^/]*override)[^/]*\.ya?ml$/

/** Reads a project from a zip, a folder or GitHub. Everything that it does not take is named in the result. */
export async function importProject(
  source: ImportSource,
  watcher: ImportWatcher,
  browser: Browser,
): Promise<ImportedProject> {
  const listing = await list(source, watcher.signal, browser)
  const { entries, skipped, left, refused } = filterProjectFiles(listing)
  const root = await findRoot(entries, listing.start, watcher)
  const inside = <T extends { path: string }>(all: readonly T[]): T[] =>
    all
      .filter(({ path }) => isBelow(root.folder, path))
      .map((one) => ({ ...one, path: relativeTo(root.folder, one.path) }))
  const reading = await readFiles(inside(entries), listing, watcher)
  const missing = [...refused, ...inside(left), ...reading.left]
  if (Object.keys(reading.files).length === 0) {
    const [first] = [...missing, ...skipped]
    throw new Error(`There are no files to import in ${listing.origin}.${first ? ` ${first.path}: ${first.why}.` : ''}`)
  }

  const own = withoutExport(reading.files)
  const compose = COMPOSE_LIKE.test(listing.named ?? '') ? listing.named : root.compose
  const { files, notes } = withComposeFile(own.files, compose && relativeTo(root.folder, compose))
  const isPart = root.chosen !== undefined || listing.start !== ''
  // Finder puts __MACOSX beside the project's folder.
  const beside = isPart ? [] : skipped.filter(({ path }) => !isBelow(root.folder, path))
  return {
    name: own.title ?? nameFor(listing, root, source),
    files,
    origin: listing.origin,
    skipped: [
      ...beside,
      ...inside(skipped),
      ...own.removed.map((path) => ({
        path,
        why: 'generated for Docker by an earlier download; the next download generates it again',
      })),
    ].sort(byPath),
    left: [...missing, ...submodulesOf(files, missing), ...outside([...entries, ...left], root)].sort(byPath),
    notes: [...listing.notes, ...own.notes, ...notes, ...labNotes(files)],
    findings: await findCompatibilityIssues(files, browser.site),
    platform: isCluster(files) ? 'Kubernetes' : 'Docker',
  }
}

const byPath = (a: LeftOut, b: LeftOut): number => (a.path < b.path ? -1 : 1)

async function list(source: ImportSource, signal: AbortSignal, browser: Browser): Promise<Listing> {
  switch (source.kind) {
    case 'zip':
      return listZip(source.file, browser.language)
    case 'folder':
      return listFolder(source.files)
    case 'github':
      return listGitHub(source.address, browser, signal)
    case 'drop': {
      const [only, ...others] = source.items
      return only && others.length === 0 && !isFolder(only) && ARCHIVE.test(only.name)
        ? listZip(await entryToFile(only), browser.language)
        : listDropped(source.items, signal)
    }
  }
}

function nameFor({ name, start }: Listing, { folder, top, chosen }: Root, { kind }: ImportSource): string {
  const asked = chosen ?? (kind === 'github' ? start : top.split('/')[0]!)
  const named = folder.length < asked.length ? folder : asked
  // GitHub's zips end in the name of the branch.
  return getBaseName(named).replace(/-(main|master)$/, '') || name
}

/** What lies beside the lab's folder, unless the learner chose that folder. Whole folders are named once. */
function outside(all: readonly { path: string }[], { folder, top, chosen }: Root): LeftOut[] {
  if (chosen !== undefined || folder.length <= top.length) return []
  const paths = all
    .filter(({ path }) => isBelow(top, path) && !isBelow(folder, path))
    .map(({ path }) => {
      const whole = foldersAbove(path).findLast((above) => !isBelow(above, folder))
      return relativeTo(top, whole === undefined ? path : `${whole}/`)
    })
  return [...new Set(paths)].map((path) => ({ path, why: `outside ${relativeTo(top, folder)}/, which holds the lab` }))
}

/** A zip from GitHub has an empty folder for each submodule. */
function submodulesOf(files: Files, known: readonly LeftOut[]): LeftOut[] {
  const paths = [...Object.keys(files), ...known.map(({ path }) => `${path}/`)]
  return [...(getFileText(files, '.gitmodules') ?? '').matchAll(/^[ \t]*path[ \t]*=(.+)/gm)]
    .map(([, path]) => ({ path: path!.trim(), why: SUBMODULE }))
    .filter(({ path }) => !paths.some((other) => isBelow(path, other)))
}
