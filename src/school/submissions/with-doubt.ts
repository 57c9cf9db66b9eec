import type { Files } from '../../contract/files.ts'
import { mayHaveLostEdits } from '../../grading/doubts.ts'
import type { Grade, GradedLesson } from '../../grading/grader.ts'
import { listDiscardedEdits } from '../../grading/learner-files.ts'
import { needsProof, type Proof } from '../../grading/withheld-proof.ts'
import { ungraded } from './record-grade.ts'

const proofs = new WeakMap<GradedLesson, Proof>()

/**
 * [SC134] Marks a result that may be wrong. `prove` grades the model solution. It is called when the first result needs
 * it, and not at the school's start, because withheld seeds apply to every lesson of a course.
 */
export async function withDoubt(
  grade: Grade,
  graded: GradedLesson,
  files: Files,
  prove: () => Promise<Proof>,
): Promise<Grade> {
  if (grade.isUngraded || graded.lesson.sitting) return grade
  if (needsProof(graded)) {
    const proof = proofs.get(graded) ?? (await prove())
    if (proof.isTransient) return { ...ungraded('the grader could not run the lesson’s checks'), isTransient: true }
    proofs.set(graded, proof)
    if (proof.failures.length > 0) return { ...grade, doubt: 'checks' }
  }
  return mayHaveLostEdits(grade, listDiscardedEdits(graded, files)) ? { ...grade, doubt: 'edits' } : grade
}
