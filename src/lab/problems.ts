import type { SourceProblem } from '../contract/lab.ts'
import type { Build } from './dockerfile/image.ts'

export { findClosestName } from '../lib/closest-name.ts'

/** A source file of a lab, and the folder to which its paths are relative ('' is the project's root). */
export interface Source {
  file: string
  base: string
}

/** The place of a value. Without `from`, it is in the file for which the problems are collected. */
export interface SourceLocation {
  line: number
  from?: Source
}

export interface SettingUse {
  file: string
  line: number
  key: string
  isAccepted: boolean
  isRead: boolean
}

/** Collects the problems of one file. All readers of the lab add to it instead of throwing. */
export interface Problems {
  readonly file: string
  readonly list: SourceProblem[]
  /** Keys that are accepted without an effect. */
  readonly leftOut: Set<string>
  /** What the readers have done with each setting (yaml/unread.ts). */
  readonly uses: Map<string, SettingUse>
  /** Notes about things that are correct but good to know. */
  readonly notes: Set<string>
  /** Those of the notes that say why a server will not start. The rest of the lab runs. */
  readonly fatalNotes: Set<string>
  /** The Dockerfiles that have been read, by service. */
  readonly builds: Map<string, Build>
  /** What Compose only warns about. Each becomes a note, or explains a problem on its line. */
  readonly warnings: SourceProblem[]
  add(place: SourceLocation, key: string, message: string, help: string): void
  warn(place: SourceLocation, key: string, message: string, help: string): void
  /** Collects the problems and warnings of another file in the same lists. */
  within(file: string): Problems
}

/** Nobody reads more than this. People correct the first few and try again. */
const MAX_REPORTED = 1000

export function createProblems(file: string, list: SourceProblem[] = [], warnings: SourceProblem[] = []): Problems {
  const addingTo =
    (found: SourceProblem[]): Problems['add'] =>
    ({ line, from }, key, message, help) => {
      if (found.length >= MAX_REPORTED) return
      const at = from?.file ?? file
      // With an alias or a merge, one mistake appears in several places. It is reported once.
      const same = found.some((p) => p.file === at && p.line === line && p.key === key && p.message === message)
      if (!same) found.push({ file: at, line, key, message, help })
    }
  return {
    file,
    list,
    warnings,
    leftOut: new Set(),
    uses: new Map(),
    notes: new Set(),
    fatalNotes: new Set(),
    builds: new Map(),
    add: addingTo(list),
    warn: addingTo(warnings),
    within: (other) => createProblems(other, list, warnings),
  }
}

/** The most characters of the names in one help text. Each of many problems may list them again. */
const MAX_LISTED_LENGTH = 10_000

/** Joins names for help texts: `a`, `b` and `c`. */
export function formatCodeList(names: readonly string[]): string {
  let length = 0
  const end = names.findIndex((name) => (length += name.length + 4) > MAX_LISTED_LENGTH)
  const quoted = names.slice(0, end < 0 ? undefined : end).map((n) => `\`${n}\``)
  if (end >= 0) quoted.push(`${names.length - end} more`)
  return quoted.length < 2 ? quoted.join('') : `${quoted.slice(0, -1).join(', ')} and ${quoted.at(-1)}`
}
