import { stat } from 'node:fs/promises'
import { UsageError } from '../../contract/usage-error.ts'
import type { SubmittedProject } from '../intake/sorting.ts'
import { formatTruncatedList } from '../intake/unused-inputs.ts'
import type { Deadline, LessonPolicy } from '../grading-yaml.ts'
import { commitTime } from './commit-time.ts'
import { timeText, type WrittenTime } from './dates.ts'
import type { ListedTime } from './submission-time-tables.ts'
import { daysAfter } from './deadline.ts'
import { zonedTimeToUtc } from '../../lib/time-zone.ts'

/** When an attempt was submitted, and how that is known. */
export interface Timing {
  /** In ms since 1970. For the sources `canvas` and `download`, it is only the time of the download. */
  at: number
  timeSource: 'table' | 'worksheet' | 'canvas' | 'commit' | 'file' | 'download'
  late: boolean
  /** Started days after the deadline; 0 if it is on time, or if the time is unknown. */
  daysLate: number
}

export const hasTime = ({ timeSource }: Pick<Timing, 'timeSource'>): boolean =>
  timeSource !== 'canvas' && timeSource !== 'download'

/** An attempt at one lesson, with what the instructor has said about its learner. */
export interface UntimedAttempt {
  learner: string
  found: SubmittedProject
  /** The project's files whose last change is the time of the work. */
  work: string[]
  listed: ListedTime | undefined
  extension: Deadline | undefined
  /** What an override says about its lateness. */
  isLate: boolean | undefined
  /** An override replaces its points, so its time does not matter. */
  isSettled: boolean
}

/** What speaks for and against the times and deadlines of a lesson. */
export interface Reliance {
  /** The instructor vouches for the files' times. */
  trustsFiles: boolean
  /** Sentences about the extensions, and about the rows of tables of times, that name nobody in the class. */
  unmatchedExtensions: readonly string[]
  unmatchedTimes: readonly string[]
}

const HOW =
  "Pass the submission times with --times FILE: Moodle's grading worksheet, or a table with the columns learner and submitted (docs/teaching/GRADING.md)."

/**
 * [GR4] Finds out which attempts at one lesson are late. Throws a UsageError rather than guess.
 * `doubts` has an entry for each attempt.
 */
export async function resolveAttemptTimings(
  lesson: string,
  attempts: readonly UntimedAttempt[],
  policy: LessonPolicy,
  reliance: Reliance,
): Promise<{ timings: Timing[]; doubts: string[]; notes: string[] }> {
  const { due, timeZone } = policy
  const hasPenalty = policy.late < 1 || policy.penaltyPerDay > 0
  const instant = ({ clock, offset }: WrittenTime): number =>
    offset === undefined && timeZone ? zonedTimeToUtc(clock, timeZone) : clock - (offset ?? due?.offset ?? 0)
  const timed = []
  for (const attempt of attempts) {
    const { at, timeSource } = attempt.listed
      ? { at: instant(attempt.listed.time), timeSource: attempt.listed.source }
      : await ownTime(attempt)
    const inMoodle = attempt.listed?.extension && instant(attempt.listed.extension)
    const extension = attempt.extension?.at ?? inMoodle
    const deadline = extension === undefined ? due?.at : Math.max(extension, due?.at ?? extension)
    const days = deadline === undefined ? 0 : daysAfter(deadline, at, timeZone)
    const marker = timeSource === 'canvas' ? attempt.found.bundle.upload.isMarkedLate : attempt.listed?.isMarkedLate
    const isKnown = hasTime({ timeSource }) && deadline !== undefined
    const isAfter = days > 0
    const late = attempt.isLate ?? (isKnown ? isAfter : (marker ?? false))
    const daysLate = late && isKnown ? days : 0
    timed.push({ ...attempt, at, timeSource, late, daysLate, marker, isAfter, isKnown })
  }
  const open = timed.filter(({ isLate, isSettled }) => isLate === undefined && !isSettled)
  const names = (some: readonly UntimedAttempt[]): string =>
    formatTruncatedList([...new Set(some.map(({ learner }) => learner))], 10)
  const stop = (what: string): never => {
    throw new UsageError(`${lesson}: ${what}\nNothing was graded.`)
  }

  const undated = open.filter(({ timeSource, isAfter }) => timeSource === 'download' && isAfter)
  if (undated.length > 0)
    stop(`a deadline is set, but the archive has no submission time for these learners: ${names(undated)}.\n${HOW}`)
  const markedOnly = open.filter(
    ({ late, isKnown, extension }) => late && !isKnown && (policy.penaltyPerDay > 0 || extension),
  )
  if (markedOnly.length > 0) {
    stop(
      `Canvas marks these learners as late, but does not say by how much: ${names(markedOnly)}.\nA penalty per day or an extension needs the time. ${HOW} To waive the penalty instead, give the learner the override \`late: false\`.`,
    )
  }

  const notes: string[] = []
  if (due && !timeZone && timed.some(({ listed }) => listed && listed.time.offset === undefined)) {
    notes.push(`times without a time zone were read in the deadline's time zone, ${timeText(due.at, due.offset)}.`)
  }
  if (due && open.some(({ timeSource }) => timeSource === 'canvas')) {
    notes.push('work from Canvas is late if Canvas has marked it as late. The deadline in Canvas counts, not `due`.')
  }
  const lateByFile = open.filter(({ timeSource, late }) => timeSource === 'file' && late)
  if (lateByFile.length > 0 && !reliance.trustsFiles && !hasPenalty)
    notes.push(
      `these learners are late only according to file timestamps, which copying can change: ${names(lateByFile)}.`,
    )
  const disputed = open.some(({ marker }) => marker)
    ? open.filter(({ marker, late, extension }) => marker !== undefined && marker !== late && !extension)
    : []
  if (disputed.length > 0)
    notes.push(
      `Moodle and grading.yaml disagree about whether these learners are late: ${names(disputed)}. Check the deadline and its time zone.`,
    )
  if (!due && hasPenalty && open.some(({ marker, extension }) => marker === undefined && !extension)) {
    notes.push('grading.yaml has a penalty but no `due`, so only work that the platform marks as late is penalised.')
  }
  return {
    timings: timed.map(({ at, timeSource, late, daysLate }) => ({ at, timeSource, late, daysLate })),
    doubts: timed.map((one) => (hasPenalty && one.isLate === undefined ? explainDoubt(one, reliance) : '')),
    notes: notes.map((note) => `${lesson}: ${note}`),
  }
}

async function ownTime({
  found: { bundle, sources },
  work,
}: UntimedAttempt): Promise<Pick<Timing, 'at' | 'timeSource'>> {
  const {
    owner,
    isFolder,
    path: folder,
    download: { archivedAt },
  } = bundle.upload
  // A repository inside an upload says only what the learner wants it to say, and the platform knows better.
  if (isFolder && owner.platform === '') {
    const at = await commitTime(folder, [...new Set(work.map((file) => bundle.pathOf(sources.get(file)!)))])
    if (at !== null) return { at, timeSource: 'commit' }
  }
  let at = archivedAt ?? 0
  if (archivedAt === undefined) {
    for (const file of new Set([...sources.values()].map(bundle.pathOf)))
      at = Math.max(at, Math.floor((await stat(file)).mtimeMs))
  }
  return { at, timeSource: owner.platform === 'canvas' ? 'canvas' : archivedAt === undefined ? 'file' : 'download' }
}

/** [GR14] Returns what may make the penalty of an attempt, or its absence, a mistake; '' if nothing does. */
function explainDoubt(
  { late, isKnown, timeSource, extension }: Timing & Pick<UntimedAttempt, 'extension'> & { isKnown: boolean },
  { trustsFiles, unmatchedExtensions, unmatchedTimes }: Reliance,
): string {
  const isGuessed = timeSource === 'file' || timeSource === 'commit' || timeSource === 'download'
  if (isKnown && isGuessed && unmatchedTimes.length > 0)
    return `${unmatchedTimes.join(' ')} They may be meant for learners who have no row. Correct the names, or remove those rows.`
  if (late && !extension && unmatchedExtensions.length > 0)
    return `an extension may be meant for a learner who is late.\n${unmatchedExtensions.join('\n')}`
  if (late && timeSource === 'file' && !trustsFiles)
    return `some work is late only according to file timestamps, which copying can change.\n${HOW} If the timestamps are right, add --trust-file-times.`
  return ''
}
