import { Worker } from 'node:worker_threads'
import { selectTextFiles, type Files } from '../contract/files.ts'
import { getErrorMessage } from '../lib/error-message.ts'
import type { GradedLesson } from './grader.ts'
import type { GroupLookup } from './groups.ts'
import { listHandedOutFiles, selectLearnerFiles } from './learner-files.ts'
import type { Standing } from './results.ts'
import type { LessonPrograms, SimilarityMatch } from './similarity.ts'

/** The number of characters to compare of a learner's program. Nobody writes that many for a lesson. */
const MAX_PROGRAM_LENGTH = 300_000

const programOf = (files: Files): string =>
  Object.entries(selectTextFiles(files))
    .filter(([path]) => path.endsWith('.py'))
    .map(([, text]) => text)
    .join('\n')

/**
 * Collects the best attempt of each learner for comparison, lesson by lesson. `filesOf` returns the submitted files by
 * the key of their grade.
 */
export function collectProgramsToCompare(
  standings: readonly Standing[],
  lessons: ReadonlyMap<string, GradedLesson>,
  filesOf: (key: string) => Files,
): LessonPrograms[] {
  return [...Map.groupBy(standings, ({ lesson }) => lesson)].map(([id, own]) => {
    const graded = lessons.get(id)!
    const handedIn = own.flatMap(({ learner, best }) =>
      best ? [{ learner, program: extractLearnerProgram(graded, filesOf(best.key)) }] : [],
    )
    return { lesson: id, given: listLessonPrograms(graded), handedIn }
  })
}

/** [GR13] A group's work is compared once. Its copies would pass for code that many have found independently. */
export function withoutGroupCopies(standings: readonly Standing[], groups: GroupLookup): Standing[] {
  const workOf = ({ learner, lesson, best }: Standing, i: number): string | number => {
    const group = groups.of(learner, lesson)
    return group ? JSON.stringify([lesson, group.name, best?.key]) : i
  }
  return [...Map.groupBy(standings, workOf).values()].map(([first]) => first!)
}

/** [GR13] With an extension, one member's best attempt may not be another's. */
export const withoutPartners = (matches: readonly SimilarityMatch[], groups: GroupLookup): SimilarityMatch[] =>
  matches.filter(
    ({ lesson, learners: [one, other] }) => !groups.of(one, lesson)?.members.some(({ name }) => name === other),
  )

/** [GR9] The Python that a learner has written or changed. `graded`: the lesson with all its variants. */
export const extractLearnerProgram = (graded: GradedLesson, files: Files): string =>
  programOf(selectLearnerFiles(graded, files)).slice(0, MAX_PROGRAM_LENGTH)

export const listLessonPrograms = (graded: GradedLesson): string[] => [
  ...new Set([...listHandedOutFiles(graded), graded.lesson.solution, ...graded.mistakes].map(programOf)),
]

/** Finds similar submissions in all lessons. */
export async function findSimilarInThread(compared: LessonPrograms[]): Promise<SimilarityMatch[]> {
  const worker = new Worker(new URL('./similarity-worker.ts', import.meta.url), {
    workerData: compared,
    resourceLimits: { maxOldGenerationSizeMb: 2048 },
  })
  try {
    return await new Promise<SimilarityMatch[]>((resolve, reject) => {
      worker.once('message', resolve).once('error', reject)
    })
  } finally {
    await worker.terminate()
  }
}

/** [GR9] A comparison that fails is a problem of the results, which would otherwise say that nobody has copied. */
export const compareSubmissions = (
  compared: LessonPrograms[],
): Promise<{ similar: SimilarityMatch[]; problems: string[] }> =>
  findSimilarInThread(compared).then(
    (similar) => ({ similar, problems: [] }),
    (error: unknown) => ({
      similar: [],
      problems: [
        `The submissions could not be compared with each other (${getErrorMessage(error)}). The grades are not affected. Run the command again.`,
      ],
    }),
  )
