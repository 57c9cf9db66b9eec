import * as z from 'zod/mini'
import type { CheckRequest, CheckResult } from './grade.ts'
import type { Lesson } from './lesson.ts'
import type { OutsideWorld } from './outside-world.ts'
import type { SpareEngine } from './runtime.ts'

/** A part of a Python file that can be replaced by itself. A `gap` is the place after a line, where one is missing. */
export const definitionSchema = z.object({
  file: z.string(),
  from: z.int(),
  to: z.int(),
  /** Such as `CircuitBreaker.record`; '' for a statement or a gap. */
  name: z.string(),
  kind: z.enum(['function', 'class', 'variable', 'statement', 'gap']),
})
export type Definition = z.infer<typeof definitionSchema>

/** `isAddition`: the change only adds code, between these two lines or after this one. */
export const changedLinesSchema = z.object({ from: z.int(), to: z.int(), isAddition: z.boolean() })

/** One of the places that had to change. */
export interface Place {
  target: Definition
  /** The learner's helpers and constants that the change does without, or works around. The mistake may be in one of them. */
  bypassed: Definition[]
  /** What the model solution calls the target, so that the places of different learners can be compared. */
  inSolution: string
  /** A change here does as well as one to the other place. */
  isAlternative?: true
  /** Set if a change to these lines of the target was enough. */
  lines?: z.infer<typeof changedLinesSchema> | undefined
}

/** [G70] What the experiments have shown: with changes to all these places, the checks pass. */
export interface Location {
  places: Place[]
  /** The ids of the failed checks that then pass. No check that passed before fails. */
  checks: string[]
  /** The files with the changes. They may have code of the model solution. */
  changed: Record<string, string>
}

export type LocatedLesson = Pick<Lesson, 'start' | 'solution' | 'hidesSolution' | 'milestone' | 'steps' | 'guards'>

export interface LocateRequest {
  /** What was checked, and its results. */
  request: CheckRequest
  results: readonly (Pick<CheckResult, 'id' | 'seed' | 'outcome'> & Partial<CheckResult>)[]
  /** Null for a project, all of whose code is the learner's. */
  lesson: LocatedLesson | null
  /** The id of the step that was checked, if not the whole lesson was. */
  step?: string | undefined
  world?: OutsideWorld | undefined
  /** Asked before each round, because a lab may have taken an engine since. */
  engines(this: void): Promise<SpareEngine[]>
  /** Ends the search as soon as the function is known. */
  stopsAtFunction?: boolean
  signal?: AbortSignal | undefined
  /** Whether each check has passed, by the changed files and then by the check. A search that is repeated goes on from there. */
  memory?: Map<string, Map<string, boolean>>
  /** Called with each location, of which each is narrower than the one before. */
  onFound?(location: Location): void
}

export interface LineRange {
  file: string
  from: number
  to: number
}

/** The lines where they are known, and otherwise whole definitions. */
export const listLocated = (places: readonly Place[]): LineRange[] =>
  places
    .flatMap(({ target, bypassed, lines }) => [{ ...target, ...lines }, ...bypassed])
    .map(({ file, from, to }) => ({ file, from, to }))

export const withoutLines = (places: readonly Place[]): Place[] =>
  [...Map.groupBy(places, ({ target }) => `${target.file}:${target.from}`).values()].map(([first]) => {
    const { lines: _lines, ...place } = first!
    return place
  })

const listed = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words)
const linesText = ({ from, to }: Omit<LineRange, 'file'>): string =>
  from === to ? `line ${from}` : `lines ${from} ${to === from + 1 ? 'and' : 'to'} ${to}`

function changeText({ target, lines }: Place): string {
  const isAddition = lines?.isAddition ?? target.kind === 'gap'
  const { from, to } = lines ?? target
  if (isAddition)
    return `an addition ${from === to ? `after line ${to}` : `between lines ${from} and ${to}`} of ${target.file}`
  if (lines || target.name === '') return `a change to ${linesText(lines ?? target)} of ${target.file}`
  return `a change to \`${target.name}\` in ${target.file}`
}

/** Says what was shown, and no more. `checks`: how many checks then pass. */
export function describePlaces(places: readonly Place[], checks: number): string {
  const needed = listed(places.filter(({ isAlternative }) => !isAlternative).map(changeText))
  const other = places.filter(({ isAlternative }) => isAlternative).map((place) => `, or with ${changeText(place)}`)
  const shown = `With ${needed}${other.join('')}, ${checks === 1 ? 'this check passes' : 'these checks pass'}.`
  const names = [...new Set(places.flatMap(({ bypassed }) => bypassed.map(({ name }) => `\`${name}\``)))]
  return names.length === 0 ? shown : `${shown} That change bypasses your ${listed(names)}, so look there too.`
}
