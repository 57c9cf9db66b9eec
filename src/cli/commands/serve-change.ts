import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline/promises'
import { UsageError } from '../../contract/usage-error.ts'
import { digest } from '../../grading/grader.ts'
import { OK } from '../../node/errors.ts'
import { locateTrialDatabase } from '../../school/backup/trial-copy.ts'
import { planChange, type ChangeOptions, type CourseChange } from '../../school/course/change.ts'
import { formatCourseChange } from '../../school/course/change-report.ts'
import type { DatabaseLocation } from '../../school/database/open.ts'
import { courseDigest } from '../../school/ops/served-course.ts'
import { openSchool, type School } from '../../school/school.ts'
import { formatUpgrade, planUpgrade, type Upgrade } from '../../school/upgrades/from-1-1.ts'
import { describeCorrections } from '../../school/upgrades/run.ts'

type Say = (text: string) => void

/** [SC8] [SC137] Says what this version of Faultline and the present course do to the school. `isSerious`: grades change, or may be lost. */
export async function announceChange(
  school: School,
  options: ChangeOptions,
  say: Say,
): Promise<{ change: CourseChange; upgrade: Upgrade | null; isSerious: boolean; isSilent: boolean; code: string }> {
  const change = await planChange(school, options, say)
  const upgrade = await planUpgrade(school, change)
  const ofUpgrade = upgrade === null ? await describeCorrections(school, change) : formatUpgrade(upgrade)
  const report = [ofUpgrade, formatCourseChange(change)].filter((text) => text !== '').join('\n\n')
  if (report !== '') say(`\n${report}\n`)
  const isSerious =
    ofUpgrade !== '' ||
    change.dropped !== null ||
    change.grades.length > 0 ||
    change.lessons.some(({ advice }) => advice.length > 0)
  return { change, upgrade, isSerious, isSilent: report === '', code: agreementCode(school, change, options) }
}

/** [SC187] Names the course that somebody agrees to, so that an option left in a service's command agrees to no other. */
const agreementCode = ({ course }: School, { entries }: CourseChange, { randomRuns }: ChangeOptions): string =>
  digest([
    courseDigest(course, randomRuns),
    course.withheld.dropLowest,
    entries.map(({ id, formerIds }) => [id, formerIds]),
  ]).slice(0, 8)

/** [SC138] Throws unless somebody agrees: in the terminal, or by having given the change's `code` as `--agree`. */
export async function requireAgreement(code: string, agreed: string | undefined): Promise<void> {
  if (agreed === code) return
  if (!process.stdin.isTTY || !process.stderr.isTTY)
    throw new UsageError(
      `the school was not started, because there is no terminal in which to confirm these changes. If they are right, start it with --agree ${code}`,
    )
  using terminal = createInterface({ input: process.stdin, output: process.stderr })
  const answer = await terminal.question('Serve this course? [y/N] ').catch(() => '')
  if (!/^y(es)?$/i.test(answer.trim()))
    throw new UsageError('the school was not started, and its course has not changed.')
}

/** `faultline serve --dry-run` */
export async function tryCourse(
  place: DatabaseLocation,
  given: Pick<School, 'course' | 'log' | 'now'>,
  options: ChangeOptions,
  say: Say,
): Promise<number> {
  await using scratch = await mkdtempDisposable(path.join(tmpdir(), 'faultline-trial-'))
  const school = await openSchool(await locateTrialDatabase(place, scratch.path, given.log), given, { say })
  const { isSilent, isSerious, code } = await announceChange(school, options, say).finally(() => school.close())
  if (isSilent) say('Nothing has changed that affects grades, drafts or running exams.')
  if (isSerious) say(`To agree to these changes without a terminal, start the school with --agree ${code}`)
  return OK
}
