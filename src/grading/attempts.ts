import { posix } from 'node:path'
import type { Files } from '../contract/files.ts'
import { selectServiceFiles } from '../contract/folder.ts'
import { gradedFiles } from '../contract/learner-files.ts'
import { detectVariant } from '../contract/lesson-variants.ts'
import { withCurrentStarter } from '../course/lesson/current-starter.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { explainEarlierEdition } from './exam-rules.ts'
import { explainReservedFiles } from './exported-files.ts'
import type { GradedAttempt } from './best-attempt.ts'
import type { DecisionLookup, Decisions } from './instructor-decisions.ts'
import { gradeKey, applyAllowedExtraTime, selectLessonVariant, type GradedLesson } from './grader.ts'
import type { GroupLookup } from './groups.ts'
import type { Catalogue } from './intake/catalogue.ts'
import { filesToEdit } from './intake/recognise-lesson.ts'
import type { SubmittedProject } from './intake/sorting.ts'
import type { Submission } from './intake/submissions.ts'
import { formatTruncatedList } from './intake/unused-inputs.ts'
import type { SubmissionTimes } from './lateness/submission-time-tables.ts'
import { resolveAttemptTimings, type Timing, type UntimedAttempt } from './lateness/attempt-timing.ts'
import type { Withheld } from './grading-yaml.ts'
import { listDiscardedEdits, selectLearnerFiles } from './learner-files.ts'
import type { Learner } from './roster/match-uploads.ts'
import { explainWrongSeed } from './replay-sitting.ts'

/** A learner's attempt at one lesson, ready to be graded. */
export interface Attempt extends Timing, Pick<GradedAttempt, 'marks' | 'attempt' | 'isFree'> {
  learner: Learner
  lesson: string
  place: string
  /** The lesson, in the variant that the files belong to. */
  graded: GradedLesson
  files: Files
  /** The key of its grade. */
  key: string
  /** Why it cannot count; '' if it can. */
  problem: string
  /** How the submitted files became the graded ones, where that is not obvious. */
  notes: string[]
  /** The learner's changes to the service that they work on which the lesson does not count. */
  discarded: string[]
  /** For the instructor: why its lateness may be wrong; '' if nothing suggests that. */
  latenessDoubt: string
  /** Why its school has given it no grade, if grading again cannot change that. */
  doubt?: string | undefined
  /** Another lesson, whose starter the files seem to come from. */
  resembles?: string
  reported?: SubmittedProject['reported']
}

export interface GradingRules {
  /** Only those that somebody has submitted. */
  lessons: ReadonlyMap<string, GradedLesson>
  withheld: Withheld
  decisions: DecisionLookup
  groups: GroupLookup
  randomRuns: number
}

/** What it takes to make attempts of a platform's uploads. */
export interface IntakeRules extends GradingRules {
  catalogue: Catalogue
  decisions: Decisions
  times: SubmissionTimes
  trustsFileTimes: boolean
}

/** Prepares everything that the learners have submitted, lesson by lesson. Also returns notes for the instructor. */
export async function prepareAttempts(
  learners: readonly Learner<Submission>[],
  rules: IntakeRules,
): Promise<{ attempts: Attempt[]; notes: string[] }> {
  const all = learners.flatMap((learner) =>
    learner.submissions.flatMap((submission) => submission.found.map((found) => ({ learner, found }))),
  )
  const attempts: Attempt[] = []
  const notes: string[] = []
  for (const [lesson, own] of Map.groupBy(all, ({ found }) => found.lesson)) {
    // [GR13] Each member has their own copy of an upload, and thus their own extension and override.
    const prepared = own.flatMap(({ learner: uploader, found }) =>
      [uploader, ...rules.groups.partnersOf(uploader, lesson)].map((learner) =>
        prepare(learner, uploader, found, rules),
      ),
    )
    const timed = await resolveAttemptTimings(
      lesson,
      prepared.map(({ untimed }) => untimed),
      rules.withheld.policy(lesson),
      {
        trustsFiles: rules.trustsFileTimes,
        unmatchedExtensions: rules.decisions.unmatched(lesson, 'extensions'),
        unmatchedTimes: rules.times.unmatched,
      },
    )
    attempts.push(
      ...prepared.map(({ untimed: _untimed, isPartial: _isPartial, ...attempt }, i) => ({
        ...attempt,
        ...timed.timings[i]!,
        latenessDoubt: timed.doubts[i]!,
      })),
    )
    const partial = prepared.filter(({ isPartial }) => isPartial).map(({ learner }) => learner.name)
    notes.push(...timed.notes)
    if (partial.length > 0)
      notes.push(
        `${lesson}: only some of the required files were submitted by ${formatTruncatedList([...new Set(partial)], 10)}. Their reports show which are missing.`,
      )
  }
  return { attempts, notes }
}

function prepare(
  learner: Learner,
  uploader: Learner,
  found: SubmittedProject,
  { lessons, catalogue, withheld, decisions, times, randomRuns }: IntakeRules,
): Omit<Attempt, keyof Timing | 'latenessDoubt'> & { untimed: UntimedAttempt; isPartial: boolean } {
  const { lesson: id, place } = found
  const listed = times.of(uploader, id, found.bundle.upload.owner)
  const graded = applyAllowedExtraTime(
    selectLessonVariant(lessons.get(id)!, found.files),
    found.files,
    listed?.extraMinutes,
  )
  const { lesson } = graded
  const { extension, override, seed } = decisions.about(learner, id)
  const submitted = withCurrentStarter(graded, found.files)
  const asked = lesson.sitting ? [] : filesToEdit(lesson)
  // A milestone requires no file by its name.
  const missing = lesson.milestone ? [] : asked.filter((file) => !Object.hasOwn(found.files, file))
  // A project with none of these files has been rearranged, and its Compose file says how.
  const isPartial = missing.length > 0 && missing.length < asked.length
  const given = missing.filter((file) => Object.hasOwn(lesson.start, file))
  const files = overlay(
    Object.fromEntries(given.map((file) => [file, lesson.start[file]!])),
    selectServiceFiles(submitted),
  )
  const seeds = withheld.policy(id).seeds && (seed === undefined ? {} : { [learner.name]: seed })
  const problem =
    explainWrongSeed({ learner: learner.name, files }, seeds) ||
    explainEarlierEdition(graded, files, withheld.policy(id).editions) ||
    unknownVariant(lessons.get(id)!, found.files)

  const isRenamed = (file: string, source: string): boolean =>
    asked.includes(file)
      ? !`/${source}`.endsWith(`/${file}`)
      : !lesson.sitting && posix.basename(source) !== posix.basename(file)
  const renamed = [...found.sources].filter(([file, source]) => isRenamed(file, source))
  const written = selectLearnerFiles(lessons.get(id)!, files)
  const putBack = lesson.sitting
    ? []
    : gradedFiles(lesson, files).putBack.filter((file) => Object.hasOwn(written, file))
  const notes = [
    ...(uploader === learner ? [] : [`${uploader.name} submitted this for the group.`]),
    ...renamed.map(([file, source]) => `${source} was graded as ${file}.`),
    ...(isPartial
      ? [`Not submitted: ${formatTruncatedList(missing)}.${given.length > 0 ? " The starter's version was used." : ''}`]
      : []),
    ...(putBack.length > 0
      ? [`The lesson does not ask for changes to ${formatTruncatedList(putBack)}, so the lesson's version was used.`]
      : []),
    ...explainReservedFiles(lesson, files),
  ]
  const own = Object.keys(written).filter(
    (file) => (asked.includes(file) || file.endsWith('.py')) && !putBack.includes(file),
  )
  const recognised = lesson.sitting ? undefined : catalogue.recognised(found.files)
  const untimed: UntimedAttempt = {
    learner: learner.name,
    found,
    extension,
    work: own.length > 0 ? own : Object.keys(found.files).filter((file) => lesson.sitting || asked.includes(file)),
    listed,
    isLate: override?.late,
    isSettled: decisions.isSettled(learner, id),
  }
  return {
    learner,
    lesson: id,
    place,
    graded,
    files,
    key: gradeKey(graded, files, problem, randomRuns),
    problem,
    notes,
    discarded: listDiscardedEdits(graded, files),
    untimed,
    isPartial,
    resembles: recognised === id ? undefined : recognised,
    // One member's browser knows nothing about the rest of a group.
    reported: uploader === learner ? found.reported : undefined,
  }
}

/** A few files may fit several variants of a lesson equally well, and would fail the checks of the wrong one. */
function unknownVariant({ variants, lesson }: GradedLesson, files: Files): string {
  if (!variants || Object.keys(lesson.start).every((file) => Object.hasOwn(files, file))) return ''
  const lessons = variants.map((one) => one.lesson)
  const isClear = detectVariant(lessons, files) === lessons.length - 1 - detectVariant(lessons.toReversed(), files)
  return isClear ? '' : 'these files do not show which variant of the lesson they are for. Submit the whole project.'
}
