import type { LessonInEdition } from '../../contract/lesson.ts'
import type { SittingRecord } from '../../contract/sitting.ts'
import { findEditions } from '../editions/find-edition.ts'
import { isSitting, planSitting, type Plan, type SittingLesson } from './plan.ts'
import { computeSittingEdition } from './rules.ts'

type Drawn = Pick<SittingRecord, 'seed' | 'day' | 'edition'> & { versions?: { edition: string } | undefined }
type Candidate = Omit<SittingLesson, 'sitting'> & Pick<LessonInEdition, 'sitting' | 'edition' | 'isUnnamed'>

/** [Z10] Draws a sitting again, from the edition under which it was taken. `editions`: as for `findEditions`. */
export function redrawSitting<L extends Candidate>(
  record: Drawn,
  editions: readonly L[],
): { lesson: L & SittingLesson; plan: Plan } | undefined {
  const fits = (one: SittingLesson): boolean => computeSittingEdition(planSitting(one, record)) === record.edition
  const sittings = editions.filter((one): one is L & SittingLesson => isSitting(one))
  const [lesson] = findEditions<L & SittingLesson>({ edition: record.versions?.edition, fits }, sittings)
  return lesson && { lesson, plan: planSitting(lesson, record) }
}
