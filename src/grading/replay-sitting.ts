import { toFileBytes, type Files } from '../contract/files.ts'
import type { Lesson } from '../contract/lesson.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import { SITTING_FILE, type SittingRecord, type SittingResult } from '../contract/sitting.ts'
import { plural } from '../lib/plural.ts'
import type { Ns } from '../lib/time.ts'
import { readLab } from '../lab/read-lab.ts'
import { Log } from '../kernel/log.ts'
import { MINUTE, type Plan } from '../course/sitting/plan.ts'
import { playSitting } from '../course/sitting/play.ts'
import { computeMaxPoints, pointsToPass, scoreSitting } from '../course/sitting/score.ts'
import { computeSittingEnd } from '../course/sitting/ending.ts'
import { withExtraTime } from '../course/sitting/extra-time.ts'
import { findSittingFlaw } from '../course/sitting/rules.ts'
import { redrawSitting } from '../course/sitting/redraw.ts'
import { listEditions, loadEditionWorld, type WithEditions } from './editions/in-edition.ts'
import { UsageError } from '../contract/usage-error.ts'
import { withPackages } from '../node/packages/provide-packages.ts'
import { newRunId } from '../runtime/run-request.ts'
import { faultlineVersion } from '../node/versions.ts'
import { readSitting } from './sitting-file.ts'

export { readSitting }

/** The result of a sitting that was played again. */
export interface ReplayedSitting extends SittingResult {
  seed: number
  /** The points that pass. */
  needed: number
  handedIn: Ns
  hash: string
  /** The candidate's page had the same log. If not, this one counts all the same. */
  isSameLog: boolean
  /** The conditions of the edition under which it was taken, in minutes. They may differ from today's. */
  minutes: number
  pause: number | null
  /** The versions that the candidate's file names; null if it names none. */
  versions: NonNullable<SittingRecord['versions']> | null
  /** Sentences for the examiner: that an earlier edition counted, or why the log differs. */
  notes: string[]
}

/** The sitting among these files; null if there is none that can be read. */
export function findSittingRecord(files: Files): SittingRecord | null {
  const read = readSitting(toFileBytes(files[SITTING_FILE] ?? ''))
  return 'record' in read ? read.record : null
}

/**
 * An examiner who hands out seeds keeps candidates from drawing until they like their tasks. Returns why this attempt
 * does not count, or ''.
 */
export function explainWrongSeed(
  { learner, files }: { learner: string; files: Files },
  seeds: Record<string, number> | undefined,
): string {
  const seed = findSittingRecord(files)?.seed
  if (seeds === undefined || seed === undefined) return ''
  if (!Object.hasOwn(seeds, learner))
    return `grading.yaml has no seed for ${learner}. Add the name under \`seeds\`, spelt like the learner's folder.`
  return seeds[learner] === seed ? '' : `the sitting used seed ${seed}, but ${learner} was given ${seeds[learner]}.`
}

function recordIn(files: Files): SittingRecord {
  const file = files[SITTING_FILE]
  if (file === undefined) {
    throw new UsageError(
      `${SITTING_FILE} is missing. The page saves it at the end of a sitting: press "Save the sitting".`,
    )
  }
  const read = readSitting(toFileBytes(file))
  if ('problem' in read) throw new UsageError(`${SITTING_FILE} cannot be graded: ${read.problem}.`)
  return read.record
}

/** Returns a function that plays a candidate's sitting again. Throws a UsageError if it cannot count. */
export async function prepareSittingReplay(
  exam: WithEditions & { extraMinutes?: number },
  files: Files,
): Promise<(runtime: SandboxRuntime) => Promise<ReplayedSitting>> {
  const { lesson, extraMinutes = 0 } = exam
  const record = recordIn(files)
  if (record.lesson !== lesson.id) throw new UsageError(`this is a sitting of ${record.lesson}, not of ${lesson.id}.`)
  if (record.day !== undefined)
    throw new UsageError(
      'this is an incident of the day, which is the same for everybody. Only a sitting of the lesson itself counts.',
    )
  const editions = listEditions(exam)
  const found = redrawSitting(record, editions)
  if (found === undefined) throw new UsageError(explainMissingEdition(record, editions))
  const flaw = findSittingFlaw(record, found.plan, extraMinutes)
  if (flaw !== '') throw new UsageError(`${flaw}.`)
  const plan = withExtraTime(found.plan, extraMinutes)
  const handedIn = record.handedIn!
  const lab = await withPackages(null, plan.files, readLab(plan.files).lab!)
  const outside = (await loadEditionWorld(exam, found.lesson)) ?? undefined
  const faultline = await faultlineVersion()
  return async (runtime) => {
    const log = new Log()
    const observations = await playSitting(
      plan,
      record.commands,
      computeSittingEnd(handedIn),
      { runtime, lab, world: outside, newId: newRunId, isIsolated: true },
      (event) => {
        log.append(event)
        log.letGo(event.seq)
      },
    )
    const hash = log.hash()
    const isSameLog = hash === record.hash
    return {
      ...scoreSitting(plan, observations, { handedIn, report: record.report }),
      seed: record.seed,
      needed: pointsToPass(plan.rules),
      handedIn,
      hash,
      isSameLog,
      minutes: plan.limit / MINUTE,
      pause: plan.rules.pause,
      versions: record.versions ?? null,
      notes: [...editionNotes(record, found, lesson), ...(isSameLog ? [] : [logNote(record, faultline)])],
    }
  }
}

type Named = Pick<Lesson, 'edition'>

function explainMissingEdition({ versions }: SittingRecord, editions: readonly Named[]): string {
  if (versions && editions.some(({ edition }) => edition === versions.edition))
    return 'the sitting does not match the tasks that its seed draws. The file may have been edited.'
  const needed = versions
    ? `It needs version ${versions.course} of the course (edition ${versions.edition}, Faultline ${versions.faultline}).`
    : 'It records no version, so it needs the course as it was on the day of the sitting.'
  return `the sitting was drawn from another edition of the lesson, which its archive does not have. ${needed} Grade it with a copy of that version.`
}

function editionNotes({ versions }: SittingRecord, found: { lesson: Named; plan: Plan }, current: Named): string[] {
  const [{ edition }, { limit, rules }] = [found.lesson, found.plan]
  const terms = `${plural(limit / MINUTE, 'minute')}, ${pointsToPass(rules)} of ${computeMaxPoints(rules)} points to pass`
  const isEarlier = edition !== current.edition
  const counted = isEarlier
    ? `It was graded under the earlier edition ${edition} of the lesson: ${terms}.`
    : `It was graded under the current edition, which draws the same tasks and files: ${terms}.`
  if (versions === undefined || versions.edition === edition) return isEarlier ? [counted] : []
  const named = `The sitting is from edition ${versions.edition}, version ${versions.course} of the course`
  return [`${named}, which the lesson's archive does not have. ${counted}`]
}

/** [Z9] Why the log of the replay is not the one that the candidate's page had. */
export function logNote({ hash, versions }: Pick<SittingRecord, 'hash' | 'versions'>, faultline: string): string {
  if (hash === '')
    return 'The file was saved before the page had a result, so it has no log to compare. The replayed result counts.'
  const why =
    versions?.faultline === faultline
      ? `although both ran on Faultline ${faultline}. The file may have been edited`
      : `which ran on ${versions ? `Faultline ${versions.faultline}` : 'a version of Faultline that it did not record'}; ` +
        `this is Faultline ${faultline}`
  return `The replay's log differs from the log of the candidate's browser, ${why}. The replayed result counts.`
}
