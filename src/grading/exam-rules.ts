import { isDeepStrictEqual } from 'node:util'
import type { Files } from '../contract/files.ts'
import type { Lesson } from '../contract/lesson.ts'
import { isSitting, planSitting, type Plan } from '../course/sitting/plan.ts'
import { redrawSitting } from '../course/sitting/redraw.ts'
import { computeSittingEdition } from '../course/sitting/rules.ts'
import { DEFAULT_WORTH } from '../course/sitting/score.ts'
import { listEditions, type WithEditions } from './editions/in-edition.ts'
import type { Withheld } from './grading-yaml.ts'
import { findSittingRecord } from './replay-sitting.ts'

/** Unless an instructor allows more. Each further attempt would show a candidate more of the tasks. */
export const EXAM_ATTEMPTS = 1

export const isOfficialExam = ({ sitting }: Pick<Lesson, 'sitting'>): boolean => sitting?.badge === true

/** [GR20] Adds the limit on attempts to the official exams for which grading.yaml has none. */
export function withExamAttempts(withheld: Withheld, lessons: readonly Lesson[]): Withheld {
  const exams = new Set(lessons.filter(isOfficialExam).map(({ id }) => id))
  return {
    ...withheld,
    policy(id) {
      const policy = withheld.policy(id)
      return exams.has(id) && policy.attempts === Infinity ? { ...policy, attempts: EXAM_ATTEMPTS } : policy
    },
  }
}

/** What makes one sitting easier than another: its files, its time and its marking, but not its wording. */
function describeDifficulty(plan: Plan) {
  const { tasks: _pool, worth = DEFAULT_WORTH, ...rules } = plan.rules
  const tasks = plan.tasks.map(({ minutes, report }) => [minutes, report?.service])
  return { files: computeSittingEdition(plan), limit: plan.limit, rules, worth, tasks }
}

/** [GR21] A sitting's file names its own edition, and so could name the easiest. Returns why it does not count, or ''. */
export function explainEarlierEdition(exam: WithEditions, files: Files, allowed: readonly string[] = []): string {
  const [today, record] = [exam.lesson, findSittingRecord(files)]
  if (record === null || !isSitting(today)) return ''
  const found = redrawSitting(record, listEditions(exam))
  if (found === undefined || found.lesson === today) return ''
  const { edition = '', world } = found.lesson
  const isAsHard =
    world === exam.current?.world &&
    isDeepStrictEqual(describeDifficulty(found.plan), describeDifficulty(planSitting(today, record)))
  if (isAsHard || allowed.includes(edition)) return ''
  return (
    `this sitting is from an earlier edition of the lesson, which may have been easier. Sit the current edition, or ask ` +
    `the instructor to allow this one by adding "${edition}" to the lesson's \`editions\` in grading.yaml.`
  )
}
