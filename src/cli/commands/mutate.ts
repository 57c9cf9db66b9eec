import { availableParallelism } from 'node:os'
import { diffMutation, testMutations, type Mutation, type MutationReport } from '../../authoring/mutate.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { formatProblem, UsageError } from '../../contract/usage-error.ts'
import { HARMLESS_FILE, quoteMutationName } from '../../course/lesson/harmless-mutations.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { runnableLesson } from '../../node/find-lessons.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { readMutator } from '../../node/python-sources.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { dim, printLine, printJson } from '../output/print.ts'

export interface MutateCommand {
  most?: number
  /** Only mistakes on the error path. */
  errors?: boolean
  only?: string[]
  /** Fail unless every survivor is explained. */
  check?: boolean
  jobs?: number
  json?: boolean
}

const MAX_JOBS = 4
const DEFAULT_LIMIT = 100
/** All mutants of a lesson share a sandbox's caches, so replacing it early would cost more than it saves. */
const SANDBOX_MEGABYTES = 2000

/**
 * `faultline mutate LESSON`: finds mutants that the lesson's checks accept. Some of them may be correct after
 * all, so the author decides.
 */
export async function mutateCommand(
  given: string,
  {
    check,
    most = check ? Infinity : DEFAULT_LIMIT,
    only,
    errors = false,
    jobs = Math.min(MAX_JOBS, availableParallelism()),
    json,
  }: MutateCommand,
): Promise<number> {
  const loaded = await runnableLesson(given)
  const { lesson, folder: dir } = loaded
  const unreadable = loaded.problems.filter(({ file }) => /^mutants\/harmless\.ya?ml$/.test(file))
  if (unreadable.length > 0) throw new UsageError(unreadable.map(formatProblem).join('\n'))
  if (lesson.sitting)
    throw new UsageError(
      `${dir} is a drill or an exam, so it has no solution/ to mutate. Write wrong repairs in tasks/NAME/wrong: docs/teaching/SITTINGS.md.`,
    )
  const world = await loadWorld(dir)
  const pool = new SandboxPool(jobs, undefined, SANDBOX_MEGABYTES)
  const release = onInterrupt(() => pool.dispose())
  try {
    const host = lessonHostOnDisk({ folder: dir }, world, pool)
    const report = await testMutations(host, loaded, {
      mutator: await readMutator(),
      most,
      only,
      errorPathOnly: errors,
    })
    if (json)
      printJson({
        tried: report.tried,
        of: report.generated,
        passed: report.survivors.map(jsonOf),
        caught: report.caught.map(({ mutation, by }) => ({ ...jsonOf(mutation), by })),
        harmless: report.harmless,
        stale: report.stale,
      })
    else sayReport(lesson, report)
    return check && report.survivors.length + report.stale.length > 0 ? FAILED : OK
  } finally {
    release()
    pool.dispose()
  }
}

const jsonOf = ({ file, line, what, name }: Mutation) => ({ file, line, what, name })

function sayReport(
  lesson: Lesson,
  { survivors: found, caught, tried, generated: all, harmless, stale }: MutationReport,
): void {
  for (const {
    mutation: { file, line, what },
    by,
  } of caught)
    printLine(dim(escapeControlChars(`${file}:${line}  ${what}: ${by === null ? 'no check can run' : `fails ${by}`}`)))
  if (caught.length > 0 && found.length > 0) printLine('\nThese pass every check:')
  for (const mistake of found) {
    printLine(escapeControlChars(`${mistake.file}:${mistake.line}  ${mistake.what}`))
    for (const line of [...diffMutation(lesson.solution, mistake), `Mutant name: ${quoteMutationName(mistake.name)}`])
      printLine(dim(`    ${escapeControlChars(line)}`))
  }
  for (const { line } of stale)
    printLine(`${HARMLESS_FILE}:${line}: the solution has no mutant of this name. Correct the entry, or remove it.`)
  const rest = tried < all ? `, of ${all} in all (--most ${all} tries them all)` : ''
  printLine(
    `${plural(tried, 'mutant')} tried${rest}: ${found.length} ${found.length === 1 ? 'passes' : 'pass'} every check on one seed.`,
  )
  if (harmless > 0)
    printLine(`${plural(harmless, 'other')} ${harmless === 1 ? 'is' : 'are'} recorded as harmless in ${HARMLESS_FILE}.`)
  if (found.length > 0)
    printLine(`Catch each mutant with a promise or a check, or list it in ${HARMLESS_FILE} with the reason.`)
}
