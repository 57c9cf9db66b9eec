import { createInterface } from 'node:readline/promises'
import { UsageError } from '../../contract/usage-error.ts'
import { planChange, type ChangeOptions, type CourseChange } from '../../school/course/change.ts'
import { formatCourseChange } from '../../school/course/change-report.ts'
import type { School } from '../../school/school.ts'
import { formatUpgrade, planUpgrade, type Upgrade } from '../../school/upgrades/from-1-1.ts'

/**
 * [SC8] [SC137] Says what this version of Faultline and the present course do to the school. In a terminal, it asks before
 * any grade changes.
 */
export async function announceChange(
  school: School,
  options: ChangeOptions & { dryRun?: boolean; yes?: boolean },
  say: (text: string) => void,
): Promise<{ change: CourseChange; upgrade: Upgrade | null }> {
  const change = await planChange(school, options, say)
  const upgrade = await planUpgrade(school, change)
  const ofUpgrade = upgrade === null ? '' : formatUpgrade(upgrade)
  const report = [ofUpgrade, formatCourseChange(change)].filter((text) => text !== '').join('\n\n')
  if (report !== '') say(`\n${report}\n`)
  else if (options.dryRun) say('Nothing has changed that affects grades, drafts or running exams.')
  const isSerious =
    ofUpgrade !== '' || change.grades.length > 0 || change.lessons.some(({ advice }) => advice.length > 0)
  if (isSerious && !options.dryRun && !options.yes && process.stdin.isTTY && process.stderr.isTTY) {
    using terminal = createInterface({ input: process.stdin, output: process.stderr })
    const answer = await terminal.question('Serve this course? [y/N] ').catch(() => '')
    if (!/^y(es)?$/i.test(answer.trim()))
      throw new UsageError('the school was not started, and its course has not changed.')
  }
  return { change, upgrade }
}
