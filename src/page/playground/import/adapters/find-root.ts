import { hasWorkload } from '../../../../contract/cluster-files.ts'
import { tryDecodeUtf8 } from '../../../../contract/files.ts'
import { describesFunctions } from '../../../../contract/lab.ts'
import { COMPOSE_FILES } from '../../../../lab/compose/compose-files.ts'
import { getParentFolder, resolvePath } from '../../../../lab/paths.ts'
import { TEMPLATES } from '../../../../lab/sam/names.ts'
import type { ImportWatcher } from '../stores/import.ts'
import { isBelow, getBaseName, relativeTo, type Entry } from './listing.ts'
import { foldersAbove } from './skip-files.ts'

export interface Root {
  /** The folder that becomes the project. */
  folder: string
  /** The innermost folder that holds everything the learner asked for. */
  top: string
  /** The folder that the learner chose when asked. */
  chosen?: string
  /** The Compose file that led to this folder. */
  compose?: string
}

/** Files from which a folder without a Compose file gets its one service (src/lab/compose/default-compose.ts). */
const PROGRAM = /(^|\/)([Dd]ockerfile|(app\/)?(main|app|api)\.py)$/
const MANIFEST_PLACE = /^([^/]+|(k8s|kubernetes|manifests|deploy\w*)\/.+)\.ya?ml$/
/** Only so many files named like a SAM template or a manifest are read, and only small ones, to see whether they are one. */
const MAX_TEMPLATES = 20
const MAX_YAML_BYTES = 1024 * 1024

/** [PG11] Finds the folder that holds the lab, at or below `start`. If there is more than one, the learner chooses. */
export async function findRoot(all: readonly Entry[], start: string, watcher: ImportWatcher): Promise<Root> {
  const entries = all.filter(({ path }) => isBelow(start, path))
  const top = innermost(entries, start)
  const read = async (entry: Entry): Promise<string> =>
    entry.size > MAX_YAML_BYTES ? '' : (tryDecodeUtf8(await entry.read(watcher.signal)) ?? '')
  const composeIn = (folder: string): Entry | undefined =>
    COMPOSE_FILES.flatMap((name) => entries.find(({ path }) => path === resolvePath(folder, name)) ?? [])[0]
  const rootOf = async (folder: string): Promise<Root> => {
    const compose = composeIn(folder)
    if (compose === undefined) return { folder, top }
    // A Compose file in docker/ or deploy/ builds the code beside that folder.
    const above = foldersAbove(compose.path)
    return { folder: above[Math.min(levelsUp(await read(compose)), above.length - 1)]!, top, compose: compose.path }
  }
  if (composeIn(top)) return rootOf(top)

  // A Compose file in .devcontainer or .github describes tools, not the project.
  const visible = entries.filter(({ path }) => !/(^|\/)\./.test(relativeTo(top, path)))
  const named = (names: readonly string[]): Entry[] => visible.filter(({ path }) => names.includes(getBaseName(path)))
  const files = named(COMPOSE_FILES)
  for (const template of named(TEMPLATES).slice(0, MAX_TEMPLATES))
    if (describesFunctions(await read(template))) files.push(template)
  const labs = [...new Set(files.map(({ path }) => getParentFolder(path)))].sort()
  if (labs.includes(top)) return { folder: top, top }

  // Manifests name images by their folders, so the project is the folder that holds both.
  const hasManifests = async (): Promise<boolean> => {
    const isPlace = (path: string): boolean => MANIFEST_PLACE.test(relativeTo(top, path))
    for (const entry of visible.filter(({ path }) => isPlace(path)).slice(0, MAX_TEMPLATES))
      if (hasWorkload(entry.path, await read(entry))) return true
    return false
  }
  if (labs.length === 0 && (await hasManifests())) return { folder: top, top }

  const programs = new Set(visible.flatMap(({ path }) => (PROGRAM.test(path) ? [path.replace(PROGRAM, '')] : [])))
  if (labs.length === 1) {
    const root = await rootOf(labs[0]!)
    if (!programs.has(top) || root.folder.length <= top.length) return root
  }
  const outermost = [...programs].filter((folder) => !foldersAbove(folder).some((above) => programs.has(above)))
  const folders = labs.length > 0 ? labs : outermost.filter((folder) => folder.length > top.length).sort()
  const answer = folders.length === 0 ? null : await watcher.choose(folders.map((folder) => relativeTo(top, folder)))
  if (answer === null) return { folder: top, top }
  const chosen = resolvePath(top, answer)!
  return { ...(await rootOf(chosen)), chosen }
}

/** Descends while a folder holds nothing but one folder. A Python package keeps its own folder, to stay importable. */
function innermost(entries: readonly Entry[], folder: string): string {
  const [name, ...below] = relativeTo(folder, entries[0]?.path ?? '').split('/')
  if (below.length === 0) return folder
  const inner = resolvePath(folder, name!)!
  const isLab = entries.some(({ path }) => getParentFolder(path) === inner && COMPOSE_FILES.includes(getBaseName(path)))
  const isPackage = !isLab && entries.some(({ path }) => path === `${inner}/__init__.py`)
  return !isPackage && entries.every(({ path }) => isBelow(inner, path)) ? innermost(entries, inner) : folder
}

/** How many folders above its own a Compose file reaches with a path such as ../api. */
function levelsUp(compose: string): number {
  const paths = compose
    .replaceAll(/(^|\s)#.*/g, '')
    .matchAll(
      /(?:\b(?:build|context|env_file|file|source|path):|^[ \t]*-)[ \t]+["'[]*(?:\.\/)?(\.\.(?:\/\.\.)*)(?![^\s/"':,\]}])/gm,
    )
  return [...paths].reduce((most, [, dots]) => Math.max(most, dots!.split('/').length), 0)
}
