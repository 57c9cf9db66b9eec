import type { Variables } from './interpolate.ts'
import { mergeTrees } from './merge.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import { formatCodeList, type SourceLocation, type Problems } from '../problems.ts'
import { hasLabFile, readDotEnv, type LabFiles } from './compose-files.ts'
import { FILE_SIZE, spend } from '../read-budget.ts'
import { readText } from '../read-text.ts'
import { readTree, sizeOfTree, type Entry, type MapTree, type Tree } from '../yaml/tree.ts'

/** The state while the files of a lab are read and merged, before their content is interpreted. */
interface Loading {
  files: LabFiles
  problems: Problems
  variables: Variables
  /** The folder to which paths are relative. */
  base: string
  /** The files that are being included, outermost first. */
  open: readonly string[]
}

/** Reads Compose files and merges each into the previous ones. Returns null if one of them cannot be read. */
export function loadModel(paths: readonly string[], loading: Loading): Tree | null {
  const trees = paths.map((path) => loadFile(path, loading))
  if (trees.some((tree) => tree === null)) return null
  return (trees as Tree[]).reduce((base, over) => mergeTrees(base, over, loading.problems))
}

function loadFile(path: string, loading: Loading, place: SourceLocation = { line: 1 }, key = ''): Tree | null {
  const source = readText(loading.files, path, loading.problems)
  if (source === undefined) {
    if (!hasLabFile(loading.files, path))
      loading.problems.add(
        place,
        key,
        `there is no file ${path}`,
        'Paths are relative to the Compose file. Add the file, or remove its name.',
      )
    return null
  }
  const tree = readTree(source, loading.problems.within(path), loading.variables, loading.base)
  if (tree?.kind !== 'map') return tree
  return withIncluded(withExtended(tree, path, loading), path, loading)
}

// -- extends
// -------------------------------------------------------------------------------------------------------------
/**
 * Merges each service that `extends` another with that one. Source:
 * https://docs.docker.com/reference/compose-file/services/#extends
 */
function withExtended(tree: MapTree, path: string, loading: Loading): MapTree {
  const services = tree.entries.get('services')
  if (services?.value.kind !== 'map') return tree
  const all = services.value
  const entries = new Map(
    [...all.entries].map(([name, entry]) => [name, { ...entry, value: extended(name, all, path, loading, []) }]),
  )
  return withEntry(tree, 'services', { ...services, value: { ...all, entries } })
}

function extended(name: string, services: MapTree, path: string, loading: Loading, chain: readonly string[]): Tree {
  const own = services.entries.get(name)!.value
  if (own.kind !== 'map' || !own.entries.has('extends')) return own
  const written = own.entries.get('extends')!
  const rest = { ...own, entries: new Map([...own.entries].filter(([key]) => key !== 'extends')) }
  const key = `services.${name}.extends`
  const step = `${path}: ${name}`
  // A long chain counts more with each link, which also keeps the stack from overflowing.
  if (!spend(loading.problems, FILE_SIZE * chain.length, written)) return rest
  if (chain.includes(step)) {
    loading.problems.add(
      written,
      key,
      `services extend each other in a cycle: ${[...chain, step].join(' -> ')}`,
      'Remove one of these `extends`.',
    )
    return rest
  }
  const [service, file] =
    written.value.kind === 'map'
      ? [textAt(written.value, 'service'), textAt(written.value, 'file')]
      : [scalarText(written.value), undefined]
  if (service === undefined) {
    loading.problems.add(
      written,
      key,
      '`extends` needs a `service`',
      'Write extends: {service: base}, and add `file` if the service is in another file.',
    )
    return rest
  }
  const from = file === undefined ? { path, services } : servicesOf(file, written, key, loading)
  if (from === null) return rest
  if (!from.services.entries.has(service)) {
    loading.problems.add(
      written,
      key,
      `there is no service \`${service}\` in ${from.path}`,
      `The services there: ${formatCodeList([...from.services.entries.keys()])}.`,
    )
    return rest
  }
  const base = extended(
    service,
    from.services,
    from.path,
    { ...loading, base: file === undefined ? loading.base : getParentFolder(from.path) },
    [...chain, step],
  )
  if (!spend(loading.problems, sizeOfTree(base), written)) return rest
  return mergeTrees(base, rest, loading.problems, ['services', name])
}

/** The services of another file, whose paths are relative to its own folder. */
function servicesOf(
  file: string,
  place: SourceLocation,
  key: string,
  loading: Loading,
): { path: string; services: MapTree } | null {
  const path = resolvePath(place.from?.base ?? loading.base, file)
  const source = path === null ? undefined : readText(loading.files, path, loading.problems)
  if (path === null || source === undefined) {
    if (path === null || !hasLabFile(loading.files, path))
      loading.problems.add(
        place,
        key,
        `there is no file ${file}`,
        'Paths are relative to the Compose file and must stay inside the project.',
      )
    return null
  }
  const tree = readTree(source, loading.problems.within(path), loading.variables, getParentFolder(path))
  const services = tree?.kind === 'map' ? tree.entries.get('services')?.value : undefined
  if (services?.kind === 'map') return { path, services }
  if (tree)
    loading.problems.add(place, key, `${file} has no services`, 'Name a Compose file that contains the service.')
  return null
}

// -- include
// -------------------------------------------------------------------------------------------------------------
const SECTIONS = ['services', 'networks', 'volumes', 'secrets', 'configs']

/**
 * Merges the files that `include` names. The file's own content takes precedence. Source:
 * https://docs.docker.com/reference/compose-file/include/
 */
function withIncluded(tree: MapTree, path: string, loading: Loading): MapTree {
  const include = tree.entries.get('include')
  const rest = { ...tree, entries: new Map([...tree.entries].filter(([key]) => key !== 'include')) }
  if (!include) return tree
  if (include.value.kind !== 'list') {
    loading.problems.add(include, 'include', '`include` must be a list', 'For example: include: [./shop/compose.yaml]')
    return rest
  }
  return include.value.items.reduce<MapTree>((all, item, i) => {
    const included = loadIncluded(item, `include.${i}`, path, loading)
    return included?.kind === 'map'
      ? SECTIONS.reduce((whole, section) => underneath(whole, section, included, loading.problems), all)
      : all
  }, rest)
}

function loadIncluded(item: Tree, key: string, path: string, loading: Loading): Tree | null {
  const names = item.kind === 'map' ? textsAt(item, 'path') : [scalarText(item)].filter((name) => name !== undefined)
  const paths = names.map((name) => resolvePath(item.from.base, name))
  const [first] = paths
  if (first === undefined || paths.includes(null)) {
    loading.problems.add(
      item,
      key,
      names.length === 0 ? 'this `include` has no path' : `${names.join(', ')} is outside the project`,
      'Name a Compose file of the project, such as ./shop/compose.yaml.',
    )
    return null
  }
  const open = [...loading.open, path]
  if (!spend(loading.problems, FILE_SIZE * open.length, item)) return null
  if (open.includes(first!)) {
    loading.problems.add(
      item,
      key,
      `files include each other in a cycle: ${[...open, first].join(' -> ')}`,
      'Remove one of these `include`s.',
    )
    return null
  }
  const folder = item.kind === 'map' ? textAt(item, 'project_directory') : undefined
  const base =
    folder === undefined ? getParentFolder(first!) : (resolvePath(item.from.base, folder) ?? getParentFolder(first!))
  // The variables of the including project take precedence over those of the folder.
  const envFiles = item.kind === 'map' ? textsAt(item, 'env_file') : []
  const variables =
    envFiles.length === 0
      ? { ...readDotEnv(loading.files, base, loading.problems), ...loading.variables }
      : {
          ...(Object.assign({}, ...envFiles.map((name) => readNamedEnv(name, item, key, loading))) as Variables),
          ...loading.variables,
        }
  const trees = (paths as string[]).map((file) => loadFile(file, { ...loading, base, variables, open }, item, key))
  return trees.includes(null)
    ? null
    : (trees as Tree[]).reduce((under, over) => mergeTrees(under, over, loading.problems))
}

function readNamedEnv(name: string, item: Tree, key: string, loading: Loading): Variables {
  const path = resolvePath(item.from.base, name)
  if (path !== null && hasLabFile(loading.files, path))
    return readDotEnv(loading.files, getParentFolder(path), loading.problems, undefined, path)
  loading.problems.add(
    item,
    key,
    `there is no file ${name}`,
    'Paths are relative to the Compose file. Add the file, or remove the entry.',
  )
  return {}
}

function underneath(tree: MapTree, section: string, included: MapTree, problems: Problems): MapTree {
  const [own, other] = [tree.entries.get(section), included.entries.get(section)]
  if (!other) return tree
  return withEntry(
    tree,
    section,
    own ? { ...own, value: mergeTrees(other.value, own.value, problems, [section]) } : other,
  )
}

// -- small ones
// ------------------------------------------------------------------------------------------------------------
const withEntry = (tree: MapTree, key: string, entry: Entry): MapTree => ({
  ...tree,
  entries: new Map(tree.entries).set(key, entry),
})
const scalarText = (tree: Tree | undefined): string | undefined =>
  tree?.kind === 'scalar' && typeof tree.value === 'string' && tree.value !== '' ? tree.value : undefined
const textAt = (tree: MapTree, key: string): string | undefined => scalarText(tree.entries.get(key)?.value)
const textsAt = (tree: MapTree, key: string): string[] => {
  const value = tree.entries.get(key)?.value
  return (value?.kind === 'list' ? value.items : [value]).flatMap((item) => scalarText(item) ?? [])
}
