import path from 'node:path'
import * as z from 'zod'
import { decodeFile } from '../contract/decode-text.ts'
import type { Files } from '../contract/files.ts'
import { COUNTS, MAX_DROPPED, MAX_WEIGHT, RELEASES, type LessonScheme } from '../contract/scheme.ts'
import { toWithheldPath } from '../contract/withheld.ts'
import type { SourceProblem } from '../contract/lab.ts'
import { findClosestName, formatCodeList } from '../lab/problems.ts'
import { isFolder } from '../course/lesson/lesson-folders.ts'
import { readFiles } from '../course/lesson/load.ts'
import { readYaml } from '../course/lesson/yaml.ts'
import { UsageError } from '../contract/usage-error.ts'
import { readTime, type WrittenTime } from './lateness/dates.ts'
import { zonedTimeToUtc, isTimeZone, offsetAt } from '../lib/time-zone.ts'

const NOT_A_DEADLINE = 'this is not a date with a time and a time zone, such as 2026-12-24 23:59+01:00'

const deadline = z.string().transform((text, context): WrittenTime => {
  const time = readTime(text)
  if (time === null) context.addIssue(NOT_A_DEADLINE)
  return time ?? { clock: 0, offset: 0 }
})

/** A number is refused, because 0.5 may mean 50% or 0.5%. */
const percentage = z
  .string({ error: 'write a percentage with its sign, such as 50%' })
  .regex(/^(\d{1,2}([.,]\d+)?|100)\s?%$/, 'this is not a percentage from 0% to 100%, such as 50%')
  .transform((text) => Number.parseFloat(text.replace(',', '.')) / 100)

const overrideSchema = z.strictObject({
  points: z
    .number()
    .min(0)
    .optional()
    .describe('The points that count instead of the calculated ones, without any penalty'),
  late: z.boolean().optional().describe('Whether the work counts as late, regardless of when it was submitted'),
  excused: z.boolean().optional().describe('The learner gets no grade, and the lesson does not count in their total'),
  comment: z.string().optional().describe('Shown to the learner, in the report and in the feedback'),
})
export type Override = z.infer<typeof overrideSchema>

/** The instructor's rules and decisions for one lesson. */
const lessonPolicy = z.strictObject({
  due: deadline
    .optional()
    .describe('The deadline, inclusive of its minute: 2026-12-24 23:59+01:00. With `timezone`, leave out the offset'),
  late: percentage
    .optional()
    .describe(
      'The share of its points that late work keeps, such as 50% (default: 100%). With `penalty_per_day`, the minimum share',
    ),
  penalty_per_day: percentage.optional().describe('What late work loses per day or part of a day, such as 10%'),
  attempts: z
    .int()
    .min(1)
    .optional()
    .describe('How many attempts count, the earliest first. By default, one for an official exam, otherwise all'),
  editions: z
    .array(z.string({ error: 'put the id of the edition in quotation marks' }))
    .optional()
    .describe('For a drill or an exam: the ids of the earlier editions whose sittings count; none by default'),
  weight: z
    .number()
    .positive()
    .max(MAX_WEIGHT)
    .optional()
    .describe("The multiplier for the lesson's points in the total; 1 by default"),
  counts: z
    .enum(COUNTS)
    .optional()
    .describe('`always`: never dropped. `bonus`: extra credit. `practice`: not counted in the total'),
  release: z
    .enum(RELEASES)
    .optional()
    .describe(
      'When a school shows learners their results. By default, results of official exams and withheld checks are held back',
    ),
  group_work: z.boolean().optional().describe('One member hands in for the whole group'),
  extensions: z
    .record(z.string(), deadline)
    .default({})
    .describe('Deadlines for individual learners, by name, login or email'),
  overrides: z
    .record(z.string(), overrideSchema)
    .default({})
    .describe('Decisions about individual learners, by name, login or email: `points`, `late`, `excused`, `comment`'),
  seeds: z
    .record(z.string(), z.int())
    .optional()
    .describe(
      'For a drill or an exam: the seed that each learner was given, by name, login or email. No other sitting counts',
    ),
  column: z.string().optional().describe("The assignment's name in the gradebook, if it is not the lesson's title"),
  out_of: z
    .number()
    .positive()
    .optional()
    .describe("The assignment's maximum in the gradebook, if the exported file does not include it"),
})

export const gradingSchema = z.strictObject({
  timezone: z
    .string()
    .refine(isTimeZone, 'this is not the name of a time zone, such as Europe/Berlin or America/New_York')
    .optional()
    .describe("The class's time zone, such as Europe/Berlin. Deadlines and late days follow daylight saving time"),
  seeds: z
    .array(z.int())
    .default([])
    .describe("Seeds on which every check runs besides the lesson's own, such as [101, 102]"),
  drop_lowest: z
    .int()
    .min(0)
    .max(MAX_DROPPED)
    .default(0)
    .describe("How many of each learner's lowest grades are left out of their total"),
  groups: z
    .record(
      z.string(),
      z.array(z.union([z.string(), z.int()], { error: 'write a name, a login, an address or a number' })),
    )
    .default({})
    .describe('For `faultline grade`: the members of each group, by name, login or email'),
  lessons: z
    .record(z.string(), lessonPolicy)
    .default({})
    .describe('For each lesson, such as 01-timeouts: its deadline, penalties, extensions and overrides'),
})

/** `at`: in ms since 1970. `offset`: of the time zone in which it was written, in ms. */
export interface Deadline {
  at: number
  offset: number
}

export interface LessonPolicy {
  due: Deadline | null
  timeZone?: string | undefined
  /** The least share of its points that late work keeps. */
  late: number
  penaltyPerDay: number
  attempts: number
  extensions: Record<string, Deadline>
  overrides: Record<string, Override>
  /** Only what the file says. */
  scheme: Partial<LessonScheme>
  seeds?: Record<string, number>
  editions?: string[]
  column?: string
  outOf?: number
  /** Where a key of this lesson is written, as FILE:LINE. */
  placeOf(...keys: string[]): string
}

/** `place`: where the member is written, as FILE:LINE. */
export interface WrittenMember {
  group: string
  name: string
  place: string
}

export interface Withheld {
  seeds: number[]
  dropLowest: number
  groupMembers: WrittenMember[]
  /** Returns the withheld checks of a lesson, by its id. */
  checks(lesson: string): Record<string, string>
  policy(lesson: string): LessonPolicy
}

export const NO_POLICY: LessonPolicy = {
  due: null,
  late: 1,
  penaltyPerDay: 0,
  attempts: Infinity,
  extensions: {},
  overrides: {},
  scheme: {},
  placeOf: () => '',
}
export const NOTHING_WITHHELD: Withheld = {
  seeds: [],
  dropLowest: 0,
  groupMembers: [],
  checks: () => ({}),
  policy: () => NO_POLICY,
}

/**
 * Reads the folder given by --withheld: grading.yaml, and LESSON/checks/test_*.py for each lesson with further checks.
 */
export async function readWithheld(dir: string, lessons: readonly string[]): Promise<Withheld> {
  const problems: SourceProblem[] = []
  const files = isFolder(dir) ? await readFiles(dir, problems) : {}
  const [yaml, other] = Object.keys(files).filter((name) => /^grading\.ya?ml$/i.test(name))
  if (yaml === undefined)
    throw new UsageError(`${dir} has no grading.yaml. Write one; it may be empty (docs/teaching/GRADING.md).`)
  if (other !== undefined) throw new UsageError(`${dir} has both ${yaml} and ${other}. Keep one of them.`)
  const { data, lineOf } = readYaml(decodeFile(files[yaml]!), gradingSchema, yaml, problems)
  const folders = new Map(lessons.map((id) => [id, id.slice(id.indexOf('/') + 1)]))
  const idOf = (name: string): string | undefined => lessons.find((id) => id === name || folders.get(id) === name)
  const unknown = (name: string, file: string, line: number): void => {
    const near = findClosestName(name, [...folders.values()])
    problems.push({
      file,
      line,
      key: '',
      message: `the course has no lesson ${name}`,
      help: `${near ? `Did you mean ${near}? ` : ''}The lessons: ${formatCodeList([...folders.values()])}.`,
    })
  }
  for (const name of Object.keys(data?.lessons ?? {}))
    if (idOf(name) === undefined) unknown(name, yaml, lineOf('lessons', name))
  const checks = withheldChecks(files, idOf, unknown, problems)
  const timeZone = data?.timezone
  const deadlineOf = ({ clock, offset }: WrittenTime, ...keys: string[]): Deadline => {
    if (offset !== undefined) return { at: clock - offset, offset }
    if (timeZone === undefined) {
      const help = 'Add the offset, or set the time zone once at the top of the file: timezone: Europe/Berlin'
      const [line, key] = [lineOf('lessons', ...keys), ['lessons', ...keys].join('.')]
      problems.push({ file: yaml, line, key, message: NOT_A_DEADLINE, help })
    }
    const at = zonedTimeToUtc(clock, timeZone ?? 'UTC')
    return { at, offset: offsetAt(at, timeZone ?? 'UTC') }
  }
  const datesOf = (name: string, { due, extensions }: z.infer<typeof lessonPolicy>) => ({
    due: due ? deadlineOf(due, name, 'due') : null,
    extensions: Object.fromEntries(
      Object.entries(extensions).map(([who, until]) => [who, deadlineOf(until, name, 'extensions', who)]),
    ),
  })
  const dates = new Map(Object.entries(data?.lessons ?? {}).map(([name, written]) => [name, datesOf(name, written)]))
  if (problems.length > 0 || data === null)
    throw new UsageError(
      `${dir} cannot be used:`,
      problems.map((problem) => ({ ...problem, file: path.join(dir, problem.file) })),
    )
  const policies = new Map(
    Object.entries(data.lessons).map(([name, written]): [string, LessonPolicy] => {
      const {
        penalty_per_day: penaltyPerDay = 0,
        late = penaltyPerDay > 0 ? 0 : 1,
        attempts = Infinity,
        out_of: outOf,
        weight,
        counts,
        release,
        group_work: isGroupWork,
        ...rest
      } = written
      const scheme = Object.fromEntries(
        Object.entries({ weight, counts, release, isGroupWork }).filter(([, value]) => value !== undefined),
      )
      const placeOf = (...keys: string[]): string => `${path.join(dir, yaml)}:${lineOf('lessons', name, ...keys)}`
      return [
        idOf(name)!,
        { ...rest, ...dates.get(name)!, timeZone, late, penaltyPerDay, attempts, outOf, scheme, placeOf },
      ]
    }),
  )
  return {
    seeds: data.seeds,
    dropLowest: data.drop_lowest,
    groupMembers: Object.entries(data.groups).flatMap(([group, names]) =>
      names.map((name, i) => ({
        group,
        name: String(name),
        place: `${path.join(dir, yaml)}:${lineOf('groups', group, i)}`,
      })),
    ),
    checks: (lesson) => checks.get(lesson) ?? {},
    policy: (lesson) => policies.get(lesson) ?? { ...NO_POLICY, timeZone },
  }
}

/** [GR8] Checks that would not run are problems, because the work that they are meant to catch would pass. */
function withheldChecks(
  files: Files,
  idOf: (name: string) => string | undefined,
  unknown: (name: string, file: string, line: number) => void,
  problems: SourceProblem[],
): Map<string, Record<string, string>> {
  const checks = new Map<string, Record<string, string>>()
  const refuse = (file: string, message: string, help: string) =>
    problems.push({ file, line: 1, key: '', message, help })
  for (const file of Object.keys(files).filter((name) => /\.py$/i.test(name))) {
    const [, name, rest] = /^(.+?)\/checks\/(.+\.py)$/.exec(file) ?? []
    const lesson = name === undefined ? undefined : idOf(name)
    const text = decodeFile(files[file]!)
    if (name === undefined || rest === undefined)
      refuse(file, 'this file would not be used', 'Move it to LESSON/checks/test_NAME.py, or out of this folder.')
    else if (lesson === undefined) unknown(name, file, 1)
    else if (/^(async +)?def +test_/m.test(text) && !/^test_|_test\.py$|\//.test(rest))
      refuse(file, 'pytest would not collect these checks', 'Start the file name with test_.')
    else checks.set(lesson, { ...checks.get(lesson), [toWithheldPath(`checks/${rest}`)]: text })
  }
  return checks
}
