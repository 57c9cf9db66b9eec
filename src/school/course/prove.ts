import { Grader, type GradeLimits } from '../../grading/grader.ts'
import { hasWithheldChecks, proveWithheld, type Proof } from '../../grading/withheld-proof.ts'
import type { SchoolCourse } from './school-course.ts'
import { buildSyllabusEntry } from './syllabus.ts'
import type { SyllabusEntry } from './syllabus-entry.ts'

/**
 * [SC6] Returns the entries of a course's lessons. It grades the solution of each one with withheld checks, which gives
 * its maximum, unless `earlier` has that lesson as it is now. `say` is told of that wait.
 */
export async function proveSyllabusEntries(
  { lessons, withheld }: SchoolCourse,
  earlier: readonly SyllabusEntry[],
  limits: Omit<GradeLimits, 'ended'>,
  say: (text: string) => void,
): Promise<SyllabusEntry[]> {
  const [grader, entries] = [new Grader(), [] as SyllabusEntry[]]
  try {
    for (const [id, graded] of lessons) {
      const known = earlier.find((one) => one.id === id)
      let proof: Proof | undefined
      if (known?.digest === graded.digest) proof = { ...known, isTransient: false }
      else if (hasWithheldChecks(graded)) {
        say(`Running the withheld checks of ${id} on its solution`)
        proof = await proveWithheld(grader, graded, { ...limits, ended: new AbortController().signal })
        proof.pointsMax ??= known?.pointsMax ?? null
      }
      entries.push({ ...buildSyllabusEntry(graded, withheld.policy(id), proof), formerIds: known?.formerIds ?? [] })
    }
    return entries
  } finally {
    grader.dispose()
  }
}
