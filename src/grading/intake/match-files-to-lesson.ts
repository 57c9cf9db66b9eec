import { posix } from 'node:path'
import type { FileContent, Files } from '../../contract/files.ts'
import { isLabFile } from '../../contract/lab.ts'
import { readLab } from '../../lab/read-lab.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { isArchiveName } from '../../node/archive/entries.ts'
import { findOriginalNames } from './copy-marks.ts'
import { withoutCopyMark } from './lesson-names.ts'
import {
  filesToEdit,
  countCommonLines,
  isSameText,
  collectDistinctiveLines,
  type LessonFiles,
} from './recognise-lesson.ts'
import { isDocument, formatTruncatedList } from './unused-inputs.ts'

/** Where a submission's files go in the lesson's project: each project path with the submitted path. */
export type Placement = Map<string, string>

/** Why files cannot be placed. `isAmbiguous`: the lesson's files are there, but more than once. */
export interface PlacementFailure {
  problem: string
  isAmbiguous: boolean
}

const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1)

/** [GR2] Finds the lesson's project in submitted files, wherever it lies and however little of it there is. */
export function matchFilesToLesson(files: Files, lesson: LessonFiles): Placement | PlacementFailure {
  const placement = placeFiles(files, lesson)
  if (!(placement instanceof Map)) return placement
  const project = Object.fromEntries([...placement].map(([file, name]) => [file, files[name]!]))
  const originals = findOriginalNames(project, (file) => isKnownTo(lesson, file))
  return new Map([...placement].map(([file, name]) => [originals.get(file) ?? file, name]))
}

const isKnownTo = ({ start, solution }: LessonFiles, file: string): boolean =>
  Object.hasOwn(start, file) || Object.hasOwn(solution, file)

function placeFiles(files: Files, lesson: LessonFiles): Placement | PlacementFailure {
  const [names, asked] = [Object.keys(files), filesToEdit(lesson)]
  const rearranged = rearrangedRoots(files, lesson)
  const roots = outermost([...rearranged, ...names.flatMap((name) => asked.flatMap((file) => rootOf(name, file)))])
  if (roots.length > 1)
    return ambiguous(`it contains ${roots.length} copies of the project (${formatTruncatedList(roots)})`)
  const [root] = roots
  const placement: Placement = new Map(
    root === undefined
      ? []
      : names.filter((name) => name.startsWith(root)).map((name) => [name.slice(root.length), name]),
  )
  // The files of a project have names of the learner's choosing, so none is taken for a file of the model solution.
  if (root !== undefined && (lesson.milestone || rearranged.includes(root))) return placement

  const strays = names.filter(
    (name) => root === undefined || !(name.startsWith(root) && isKnownTo(lesson, name.slice(root.length))),
  )
  const missing = asked.filter((file) => !placement.has(file))
  const edited = findWorkBesideStarter(placement, strays, files, lesson)
  if (edited !== undefined)
    return ambiguous(`${edited.file} is the untouched starter, but ${edited.name} beside it may be the learner's work`)
  const matches = matchesOf(strays, missing, files, lesson)
  const twice = [...matches].find(([, found]) => found.length > 1)
  if (twice) return ambiguous(`${twice[0]} could be any of ${formatTruncatedList(twice[1])}`)
  if (matches.size === 0 && missing.length === asked.length) {
    return {
      problem: `expected ${formatTruncatedList(asked)}, but found ${names.length === 0 ? 'no files' : `only ${formatTruncatedList(names)}`}`,
      isAmbiguous: false,
    }
  }
  for (const [target, source] of movesOf(
    new Map([...matches].map(([file, [name]]) => [file, name!])),
    strays,
    lesson,
  )) {
    if (root !== undefined && source.startsWith(root)) placement.delete(source.slice(root.length))
    placement.set(target, source)
  }
  return placement
}

const ambiguous = (what: string): PlacementFailure => ({
  problem: `${what}. Remove the one that should not be graded`,
  isAmbiguous: true,
})

/** Finds a file that may be the learner's version of one which the lesson asks for, and which they have not touched. */
function findWorkBesideStarter(
  placement: Placement,
  strays: readonly string[],
  files: Files,
  lesson: LessonFiles,
): { file: string; name: string } | undefined {
  const asked = filesToEdit(lesson).filter((file) => placement.has(file))
  const isUntouched = (file: string): boolean =>
    !placement.has(file) || isSameText(files[placement.get(file)!], lesson.start[file])
  const untouched = asked.filter(isUntouched)
  // Somebody who has edited the project may also have written new files that resemble its own.
  const isAllUntouched = [...asked, ...(lesson.editable ?? [])].every(isUntouched)
  const mayReplace = (file: string, name: string): boolean =>
    targetByName(name, files, lesson) === file ||
    (isAllUntouched && (isArchiveName(name) || (!isDocument(name) && resembles(files[name], file, lesson))))
  for (const file of untouched) {
    const name = strays.find((one) => mayReplace(file, one) && !isSameText(files[one], lesson.start[file]))
    if (name !== undefined) return { file, name }
  }
  return undefined
}

/** Whether a submitted file has a third of the lines of the lesson's `file`, in the starter or in the solution. */
function resembles(submitted: FileContent | undefined, file: string, { start, solution }: LessonFiles): boolean {
  const lines = collectDistinctiveLines(submitted)
  return [start[file], solution[file]]
    .map((one) => collectDistinctiveLines(one))
    .some((own) => own.size > 0 && countCommonLines(own, lines) >= own.size / 3)
}

const rootOf = (name: string, file: string): string[] =>
  name === file || name.endsWith(`/${file}`) ? [name.slice(0, -file.length)] : []

function outermost(folders: readonly string[]): string[] {
  const kept: string[] = []
  for (const folder of [...new Set(folders)].sort())
    if (kept.length === 0 || !folder.startsWith(kept.at(-1)!)) kept.push(folder)
  return kept
}

/** The folders with a Compose file that builds or starts a service differently: its files may then have any name. */
function rearrangedRoots(files: Files, lesson: LessonFiles): string[] {
  const names = Object.keys(files)
  const given = readLab(overlay(lesson.start, lesson.solution)).lab?.services ?? []
  const asked = filesToEdit(lesson)
  return outermost(names.filter((name) => isLabFile(posix.basename(name), files[name])).map(folderOf))
    .slice(0, 10)
    .filter((root) => {
      const inside = names.filter((name) => name.startsWith(root)).map((name) => name.slice(root.length))
      if (asked.every((file) => inside.includes(file))) return false
      const { lab } = readLab(Object.fromEntries(inside.map((name) => [name, files[root + name]!])))
      return lab?.services.some(({ name, context, command }) => {
        const own = given.find((service) => service.name === name)
        const isAsked =
          own !== undefined && asked.some((file) => own.context === '' || file.startsWith(`${own.context}/`))
        const isMoved = own?.context !== context || JSON.stringify(own.command) !== JSON.stringify(command)
        return (
          isAsked &&
          isMoved &&
          inside.some((file) => file.endsWith('.py') && (context === '' || file.startsWith(`${context}/`)))
        )
      })
    })
}

/** Returns the submitted files that could be each missing one: by name, or, for a single program, by content. */
function matchesOf(
  strays: readonly string[],
  missing: readonly string[],
  files: Files,
  lesson: LessonFiles,
): Map<string, string[]> {
  if (missing.length === 0) return new Map()
  const byName = Map.groupBy(strays, (name) => targetByName(name, files, lesson) ?? '')
  const matches = new Map([...byName].filter(([file]) => missing.includes(file)))
  const [program, ...others] = Object.keys(files).filter((name) => name.endsWith('.py'))
  if (matches.size > 0 || program === undefined || others.length > 0 || !strays.includes(program)) return matches
  const file = closest(
    program,
    pathsOf(lesson).filter((one) => one.endsWith('.py') && resembles(files[program], one, lesson)),
    files,
    lesson,
  )
  return new Map(file !== undefined && missing.includes(file) ? [[file, [program]]] : [])
}

const pathsOf = ({ start, solution }: LessonFiles): string[] => Object.keys({ ...start, ...solution })

/** Main (1).py and main.py.txt are main.py. */
function plainName(file: string): string {
  const { name, ext } = posix.parse(file.toLowerCase().replace(/(\.(py|ya?ml|toml|json))\.(txt|\2)$/, '$1'))
  return withoutCopyMark(name) + ext
}

/** The lesson's file that has the same name as a submitted one. */
function targetByName(name: string, files: Files, lesson: LessonFiles): string | undefined {
  const plain = plainName(name)
  const namesakes = pathsOf(lesson).filter((file) => plainName(file) === plain)
  const parent = (file: string): string => withoutCopyMark(posix.basename(folderOf(file)).toLowerCase())
  const inSameFolder = namesakes.filter((file) => parent(file) !== '' && parent(file) === parent(name))
  return closest(name, inSameFolder.length > 0 ? inSameFolder : namesakes, files, lesson)
}

/** Chooses among the lesson's files by content. Many services have a main.py. */
function closest(name: string, candidates: readonly string[], files: Files, lesson: LessonFiles): string | undefined {
  if (candidates.length <= 1) return candidates[0]
  const [lines, asked] = [collectDistinctiveLines(files[name]), filesToEdit(lesson)]
  const all = candidates.map((file) => ({
    file,
    own: collectDistinctiveLines(lesson.start[file], lesson.solution[file]),
  }))
  const scored = all
    .map(({ file, own }) => {
      const unique = new Set(
        [...own].filter((line) => all.every((other) => other.file === file || !other.own.has(line))),
      )
      return { file, score: countCommonLines(unique, lines), most: unique.size }
    })
    .sort((a, b) => b.score - a.score)
  // A file that the lesson does not ask to change can only be submitted more or less as it was given.
  const [best, second] = scored.filter(({ file, score, most }) => asked.includes(file) || score > most / 2)
  return second === undefined || best!.score > 2 * second.score ? best?.file : undefined
}

/** Returns the matched files, and the files beside a matched program, which move with it. */
function movesOf(matches: Placement, strays: readonly string[], lesson: LessonFiles): Placement {
  const moves = new Map(matches)
  const matched = new Set(matches.values())
  const services = new Set(
    pathsOf(lesson)
      .filter((file) => file.includes('/'))
      .map((file) => file.split('/')[0]!),
  )
  for (const [from, programs] of Map.groupBy(
    [...matches].filter(([file]) => file.endsWith('.py')),
    ([, name]) => folderOf(name),
  )) {
    const [to, ...others] = new Set(programs.map(([file]) => folderOf(file)))
    if (others.length > 0) continue
    for (const name of strays.filter(
      (one) => one.startsWith(from) && !matched.has(one) && !isDocument(one) && !isArchiveName(one),
    )) {
      const below = name.slice(from.length)
      const belongsAtTop = isLabFile(below, undefined) || services.has(below.split('/')[0]!)
      if (!moves.has(belongsAtTop ? below : to + below)) moves.set(belongsAtTop ? below : to + below, name)
    }
  }
  return moves
}
