import { computeFileEdits, getFileText, type FileEdits, type Files } from '../../contract/files.ts'
import { withRenamedLock } from './edit-text.ts'
import { toLessonPath, type BaseLayers, type Focus } from './editor-files.ts'
import { MUTANT_YAML } from './mutant-files.ts'
import { MUTANT_DIFF } from '../../course/lesson/mutants.ts'

/** The folders of a draft that hold a version of the services' files. */
const LAYER = /^(?:start|solution|mutants\/[^/]+|drawn\/[^/]+(?:\/solution)?)\//

/** Splits the path of a service's file in a draft into its layer and the rest; undefined for any other file. */
function splitLayer(path: string): [layer: string, inner: string] | undefined {
  const [layer] = LAYER.exec(path) ?? []
  const inner = path.slice(layer?.length)
  const isOwn = path.startsWith('mutants/') && [MUTANT_YAML, MUTANT_DIFF].includes(inner)
  return layer === undefined || isOwn ? undefined : [layer, inner]
}

const isWithin = (path: string, place: string): boolean => path === place || path.startsWith(`${place}/`)

interface Rename {
  from: string
  to: string
}

/**
 * [AU21] Returns the edits of a draft that rename a file or a folder of the view in every version, and wherever the
 * lesson names it. Returns the reason instead if that is impossible.
 */
export function renameInDraft(
  draft: Files,
  focus: Focus,
  ground: BaseLayers,
  { from, to }: Rename,
): FileEdits | string {
  // The slash lets a folder such as checks count as the lesson's.
  const [ownFrom, ownTo] = [from, to].map(
    (path) => toLessonPath(path, focus) ?? toLessonPath(`${path}/`, focus)?.slice(0, -1),
  )
  if (from === 'lesson.md' || ownFrom === '') return `${from} is required, so it cannot be renamed.`
  if ((ownFrom === undefined) !== (ownTo === undefined))
    return 'A file cannot move between the services and the lesson’s own files. Duplicate it there instead.'
  if (ownFrom !== undefined) return move(draft, (path) => ['', path], { from: ownFrom, to: ownTo! })
  const below = Object.keys({ ...ground.start, ...ground.model }).find((path) => isWithin(path, from))
  if (below !== undefined)
    return `${below} comes from the template or an earlier milestone, so it cannot be renamed here.`
  return move(draft, splitLayer, { from, to })
}

function move(draft: Files, split: typeof splitLayer, { from, to }: Rename): FileEdits | string {
  const places = Object.keys(draft).map((path) => ({ path, place: split(path) }))
  const taken = places.find(
    ({ place }) => place && !isWithin(place[1], from) && (isWithin(place[1], to) || isWithin(to, place[1])),
  )
  if (taken !== undefined) return `Another version of the lesson already has ${taken.place![1]}.`
  const names = new Map<string, string>()
  const moved = places.map(({ path, place }) => {
    if (!place || !isWithin(place[1], from)) return [path, draft[path]!] as const
    names.set(place[1], to + place[1].slice(from.length))
    return [place[0] + names.get(place[1])!, draft[path]!] as const
  })
  const next = Object.fromEntries(
    moved.map(([path, file]) => [path, typeof file === 'string' ? withNames(path, file, names) : file]),
  )
  const text = getFileText(next, 'lesson.md')
  return computeFileEdits(draft, {
    ...next,
    ...(text !== undefined && { 'lesson.md': withRenamedLock(text, from, to) }),
  })
}

/** Updates the paths that a file of the lesson names. The services' code is the author's to change. */
function withNames(path: string, text: string, names: ReadonlyMap<string, string>): string {
  const rename = (name: string): string => names.get(name) ?? name
  // The other lines of a diff have to go on matching the code.
  if (path.endsWith('.diff') && !splitLayer(path))
    return text.replaceAll(/(?<=^(?:---|\+\+\+) (?:[ab]\/)?)(?![ab]\/)\S+/gm, rename)
  if (splitLayer(path) || !/\.(md|ya?ml|py)$/.test(path)) return text
  // A name such as `data` is also a word.
  return text.replaceAll(/[\w.@+/-]*\w/g, (word) => (/[./]/.test(word) ? rename(word) : word))
}
