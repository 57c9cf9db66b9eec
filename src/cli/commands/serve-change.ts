import { createInterface } from 'node:readline/promises'
import { UsageError } from '../../contract/usage-error.ts'
import { planChange, type ChangeOptions, type CourseChange } from '../../school/course/change.ts'
import { formatCourseChange } from '../../school/course/change-report.ts'
import type { School } from '../../school/school.ts'

/** [SC8] Says what serving the present course does to the school. In a terminal, it asks before any grade changes. */
export async function announceChange(
  school: School,
  options: ChangeOptions & { dryRun?: boolean; yes?: boolean },
  say: (text: string) => void,
): Promise<CourseChange> {
  const change = await planChange(school, options, say)
  const report = formatCourseChange(change)
  if (report !== '') say(`\n${report}\n`)
  else if (options.dryRun) say('Nothing has changed that affects grades, drafts or running exams.')
  const isSerious = change.grades.length > 0 || change.lessons.some(({ advice }) => advice.length > 0)
  if (isSerious && !options.dryRun && !options.yes && process.stdin.isTTY && process.stderr.isTTY) {
    using terminal = createInterface({ input: process.stdin, output: process.stderr })
    const answer = await terminal.question('Serve this course? [y/N] ').catch(() => '')
    if (!/^y(es)?$/i.test(answer.trim()))
      throw new UsageError('the school was not started, and its course has not changed.')
  }
  return change
}
