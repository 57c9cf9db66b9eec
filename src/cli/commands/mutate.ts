import { availableParallelism } from 'node:os'
import { readMutatedLine, testMutations, type MutationReport } from '../../authoring/mutate.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'
import { OK } from '../../node/errors.ts'
import { runnableLesson } from '../../node/find-lessons.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { readMutator } from '../../node/python-sources.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { dim, printLine, printJson } from '../output/print.ts'

export interface MutateCommand {
  most: number
  /** Only mistakes on the error path. */
  errors?: boolean
  jobs?: number
  json?: boolean
}

const MAX_JOBS = 4

/**
 * `faultline mutate LESSON`: finds wrong solutions that the lesson's checks accept. Some of them may be correct after
 * all, so the author decides.
 */
export async function mutateCommand(
  given: string,
  { most, errors = false, jobs = Math.min(MAX_JOBS, availableParallelism()), json }: MutateCommand,
): Promise<number> {
  const { lesson, folder: dir } = await runnableLesson(given)
  if (lesson.sitting)
    throw new UsageError(
      `${dir} is a sitting, which has no solution/ to change. Write wrong repairs in tasks/NAME/wrong: docs/teaching/SITTINGS.md.`,
    )
  const world = await loadWorld(dir)
  const pool = new SandboxPool(jobs)
  const release = onInterrupt(() => pool.dispose())
  try {
    const host = lessonHostOnDisk({ folder: dir }, world, pool)
    const report = await testMutations(host, lesson, { mutator: await readMutator(), most, errorPathOnly: errors })
    if (json)
      printJson({
        tried: report.tried,
        of: report.generated,
        passed: report.survivors.map(({ file, line, what }) => ({ file, line, what })),
      })
    else saySurvivors(lesson, report)
    return OK
  } finally {
    release()
    pool.dispose()
  }
}

function saySurvivors(lesson: Lesson, { survivors: found, tried, generated: all }: MutationReport): void {
  for (const mistake of found) {
    const wrong = mistake.source.split('\n')[mistake.line - 1] ?? ''
    printLine(
      `${escapeControlChars(mistake.file)}:${mistake.line}  ${escapeControlChars(mistake.what)}\n${dim(`    - ${escapeControlChars(readMutatedLine(lesson.solution, mistake).trim())}\n    + ${escapeControlChars(wrong.trim())}`)}`,
    )
  }
  const rest = tried < all ? `, of ${all} in all (--most ${all} tries them all)` : ''
  printLine(
    `${plural(tried, 'wrong solution')} tried${rest}: ${found.length} ${found.length === 1 ? 'passes' : 'pass'} every check on one seed.`,
  )
  if (found.length > 0) printLine('Where one is really wrong, write a check that it fails: npx faultline new mutant.')
}
