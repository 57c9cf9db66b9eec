import type { Files } from '../contract/files.ts'
import type { Lesson } from '../contract/lesson.ts'
import { redrawSitting } from '../course/sitting/redraw.ts'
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

/** [GR21] A sitting's file names its own edition, and so could name the easiest. Returns why it does not count, or ''. */
export function explainEarlierEdition(exam: WithEditions, files: Files, allowed: readonly string[] = []): string {
  const record = exam.lesson.sitting && findSittingRecord(files)
  const edition = record ? redrawSitting(record, listEditions(exam))?.lesson.edition : undefined
  if (edition === undefined || edition === exam.lesson.edition || allowed.includes(edition)) return ''
  return (
    `this sitting is from an earlier edition of the lesson, which may have been easier. Sit the current edition, or ask ` +
    `the instructor to allow this one by adding "${edition}" to the lesson's \`editions\` in grading.yaml.`
  )
}
