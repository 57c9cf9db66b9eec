import { buildStarterFiles } from '../../../contract/milestones.ts'
import type { Action, CourseReviews, Review } from '../../../contract/review.ts'
import { applyHunks } from '../../../course/diff/apply-diff.ts'
import { compareOutcomes, type EffectComparison } from '../../../course/review/compare.ts'
import { offeredFaults } from '../../../course/review/offered-faults.ts'
import { runTrials } from '../../../course/review/trial.ts'
import type { Files, Lab, Lesson, LessonCard, SavedFault, SavedRequest } from '../contract.ts'
import type { StorePorts } from '../ports.ts'
import type { ProgressStore } from '../progress.ts'
import { readValidLab, buildRunRequest } from '../run/request.ts'
import { recordAttempt, type Grade, type Item } from './history.ts'
import { planDailyReview, reachedItems, type Plan } from './schedule.ts'

export interface DailyReview {
  /** False in a site without solutions, and in a course whose lessons have no reviews. */
  hasPulls: boolean
  /** `isAsked`: whether the lesson still has this question. */
  plan(isAsked: (question: Item) => Promise<boolean>): Promise<Plan>
  record(item: Item, grade: Grade): Promise<void>
  open(pull: Item): Promise<OpenPull>
  /** Returns the memory of its labs. */
  release(): void
}

export interface OpenPull {
  review: Review
  /** The project without the change. */
  main: Files
  /** Also prepares the sandbox. */
  offers(): Promise<ReviewerOptions>
  /** Runs the actions without the change and with it. Rejects with a message for the learner. */
  tryOut(actions: readonly Action[]): Promise<EffectComparison[][]>
}

/** What a reviewer can do to the lab. */
export interface ReviewerOptions {
  requests: SavedRequest[]
  faults: SavedFault[]
  services: string[]
  hasCluster: boolean
}

interface Course {
  cards: readonly LessonCard[]
  reviews: CourseReviews
  /** Loads the lesson's first variant, on which its reviews are proved. */
  loadLesson(id: string): Promise<Lesson>
}

type Ports = Pick<StorePorts, 'runtime' | 'readLab' | 'loadWorld' | 'now' | 'newId'>

export function createDailyReview(course: Course, progress: ProgressStore, ports: Ports): DailyReview {
  const { cards, reviews } = course
  return {
    hasPulls: Object.keys(reviews).length > 0,
    async plan(isAsked) {
      const { byLesson } = progress.getState()
      const results = cards.flatMap(({ id }) => byLesson[id] ?? [])
      const items = reachedItems(reviews, results)
      const exist = await Promise.all(items.map(async (item) => item.kind === 'pull' || isAsked(item)))
      return planDailyReview(
        items.filter((_, i) => exist[i]),
        ports.now(),
      )
    },
    record: (item, grade) => recordAttempt(progress, item, { at: ports.now(), grade }),
    async open({ lessonId, name }) {
      const review = reviews[lessonId]!.find((one) => one.name === name)!
      return openPull(review, await course.loadLesson(lessonId), ports)
    },
    release: () => ports.runtime.release?.(),
  }
}

function openPull(review: Review, lesson: Lesson, ports: Ports): OpenPull {
  const main = { ...buildStarterFiles(lesson), ...lesson.solution }
  const labIn = async (files: Files): Promise<Lab> => {
    const { lab, problems } = await readValidLab(files, ports)
    if (lab === null)
      throw new Error(problems.map(({ file, line, message }) => `${file}:${line}: ${message}`).join(' '))
    return lab
  }
  const outcomeOf = async (files: Files, actions: readonly Action[]) => {
    const run = buildRunRequest(ports.newId(), files, await labIn(files), lesson.seeds[0] ?? 1)
    return (await runTrials(ports.runtime, run, [actions], await ports.loadWorld(lesson.id)))[0]!
  }
  return {
    review,
    main,
    async offers() {
      // A run reports the same failure.
      ports.runtime.warm().catch(() => {})
      const lab = await labIn(main)
      return {
        requests: lesson.requests,
        faults: offeredFaults(lesson.faults, lab),
        services: lab.services.map(({ name }) => name),
        hasCluster: lab.cluster !== undefined,
      }
    },
    tryOut: async (actions) =>
      compareOutcomes(await outcomeOf(main, actions), await outcomeOf(applyHunks(main, review.hunks), actions)),
  }
}
