import { availableParallelism } from 'node:os'
import path from 'node:path'
import { loadLesson, loadWorld } from '../../course/lesson/load.ts'
import { BUILT_IN_PREFIX } from '../../course/lesson/lesson-names.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { plural } from '../../lib/plural.ts'
import { checkDefence } from '../../authoring/check-defence.ts'
import { isWholeCheck, type CheckOptions, type LessonReport } from '../../authoring/check-lesson.ts'
import { rankByCost } from '../../authoring/check-budget.ts'
import { addMissingMutantFiles } from '../../authoring/fix-mutant.ts'
import { proveLesson } from '../../authoring/prove-lesson.ts'
import type { VariantReport } from '../../authoring/variant-report.ts'
import { resolveLessons } from '../../node/resolve-lessons.ts'
import { printStarterFeedback, variantReporter } from '../output/variant-report.ts'
import { CHECK_RESULTS, resultCache, trimCache } from '../../node/authoring/result-cache.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { BROKEN, FAILED, OK, formatFolderProblem } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { isReadOnlyLesson, type LessonLocation } from '../../node/find-lessons.ts'
import { dim, mark, printLine, printJson, seconds, strong } from '../output/print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { checkingVersion } from '../../node/versions.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'
import { archiveNote } from '../../grading/editions/archive-note.ts'
import { readDefender } from '../../node/python-sources.ts'
import { warnOnce } from '../../node/warnings.ts'
import { rewriteMutantsAsDiffs } from '../../authoring/mutant-diffs.ts'
import type { Cache } from '../../authoring/cache-port.ts'
import type { Withheld } from '../../grading/grading-yaml.ts'
import { checkWithheld, readWithheldOption } from './check-withheld.ts'

export interface CheckCommand extends CheckOptions {
  json?: boolean
  jobs?: number
  /** In megabytes. */
  sandboxMemory?: number
  learner?: boolean
  toDiffs?: boolean
  /** Check only the reviews. */
  reviews?: boolean
  /** Check only the text. */
  text?: boolean
  /** false: run everything, whatever the cache has. */
  cache?: boolean
  /** The folder with withheld checks and seeds. */
  withheld?: string
}

/** The options, with what they name opened. */
type Checking = Omit<CheckCommand, 'withheld'> & { results: Cache; withheld: Withheld | undefined }

/** The maximum number of interpreters. More would gain nothing, and each takes a few hundred megabytes. */
const MAX_JOBS = 4

/** `faultline check`: checks whether lessons may land. */
export async function checkCommand(paths: string[], options: CheckCommand): Promise<number> {
  if (options.fix && options.only !== undefined) throw new UsageError('--fix needs to run every check: leave out -k.')
  const places = (paths.length > 0 ? paths : ['lessons']).flatMap(resolveLessons)
  const withheld = options.withheld === undefined ? undefined : await readWithheldOption(options.withheld, places)
  const pool = new SandboxPool(
    options.jobs ?? Math.min(MAX_JOBS, availableParallelism()),
    undefined,
    options.sandboxMemory,
  )
  const release = onInterrupt(() => pool.dispose())
  const started = performance.now()
  const results = resultCache(CHECK_RESULTS, await checkingVersion(), { reuse: options.cache !== false })
  const reports = await checkAll(places, { ...options, results, withheld }, pool).finally(() => {
    release()
    pool.dispose()
    trimCache(CHECK_RESULTS)
  })
  const ok = reports.every((report) => report.ok)
  if (options.json) printJson({ ok, lessons: reports.map(jsonOf) })
  else sayTotal(reports, performance.now() - started)
  return reports.some(isBroken) ? BROKEN : ok ? OK : FAILED
}

const isBroken = (report: LessonReport): boolean =>
  report.broken.length > 0 || report.variants.some((variant) => variant.broken)

/** Prints a part of a lesson's report, once the lessons before it have printed theirs. */
type InTurn = (print: () => void) => void

/** Each sandbox has a lesson of its own, and one more lesson waits for the first sandbox that is free. */
async function checkAll(places: LessonLocation[], options: Checking, pool: SandboxPool): Promise<LessonReport[]> {
  let reports = Promise.resolve<LessonReport[]>([])
  const unfinished = new Set<Promise<LessonReport>>()
  for (const place of places) {
    const before = reports
    // After an error that ends the command, this lesson's turn never comes.
    let printed: Promise<unknown> = before.catch(() => new Promise(() => {}))
    const report = checkOne(place, options, pool, (print) => {
      if (!options.json) printed = printed.then(print)
    })
    reports = before.then((earlier) => report.then((one) => printed.then(() => [...earlier, one])))
    unfinished.add(report)
    // A report that has failed stays, so that it ends the loop. `reports` then has the error of the first lesson that
    // failed.
    report.then(
      () => unfinished.delete(report),
      () => {},
    )
    if (unfinished.size > pool.count) await Promise.race([reports, ...unfinished]).catch(() => reports)
  }
  return reports
}

async function checkOne(
  place: LessonLocation,
  asked: Checking,
  pool: SandboxPool,
  inTurn: InTurn,
): Promise<LessonReport> {
  const { folder: dir, chosenBy } = place
  let loaded = await loadLesson(dir, chosenBy)
  const isReadOnly = isReadOnlyLesson(place)
  const options = isReadOnly ? { ...asked, fix: false } : asked
  const { id, title } = loaded.lesson
  const line = (text: string): void => inTurn(() => printLine(text))
  const sayBroken = (problem: string): void => line(`  ${mark(false)} ${indent(problem, '    ').trimStart()}`)
  line(`${strong(chosenBy === undefined ? path.normalize(dir) : BUILT_IN_PREFIX + id)}  ${dim(title)}`)
  if (asked.fix && isReadOnly) line(dim('  This lesson is built in, so --fix does not change it.'))
  if (asked.toDiffs && isReadOnly) line(dim('  This lesson is built in, so --to-diffs does not change it.'))
  try {
    const host = lessonHostOnDisk(place, await loadWorld(dir), pool)
    if (options.fix && (await addMissingMutantFiles(host, loaded.lesson.checks))) loaded = await loadLesson(dir)
    const unarchived = archiveNote(loaded)
    if (unarchived !== '') warnOnce(unarchived)
    if (asked.toDiffs && !isReadOnly && loaded.problems.length === 0) {
      const rewritten = await rewriteMutantsAsDiffs(host, loaded, options.mutant)
      line(dim(`  Rewrote ${plural(rewritten.length, 'mutant')} as ${rewritten.length === 1 ? 'a diff' : 'diffs'}.`))
    }
    const sayVariant = variantPrinter(options)
    const tell = (variant: VariantReport): void => inTurn(() => sayVariant(variant))
    const report = await proveLesson(host, loaded, options, {
      variant: tell,
      drawn(values, index, count) {
        const named = Object.entries(values).map(([name, value]) => `${name} ${value}`)
        line(dim(`  variant ${index + 1} of ${count}: ${named.join(', ')}`))
      },
    })
    const { withheld, results } = options
    if (report.ok && isWholeCheck(options) && !options.reviews && !options.text && !loaded.lesson.sitting)
      report.notes.push(...(await checkDefence(host, loaded.lesson, await readDefender(), results)))
    if (withheld && report.broken.length === 0) {
      // The grader has a sandbox of its own, and waits for its turn so that --jobs holds.
      const { reports, notes } = await host.inSandbox(() => checkWithheld(place, withheld, results))
      reports.forEach(tell)
      report.variants.push(...reports)
      report.notes.push(...notes)
      report.ok &&= reports.every(({ ok }) => ok)
    }
    report.broken.forEach(sayBroken)
    for (const want of report.wants) line(dim(`    still missing: ${want}`))
    for (const note of report.notes) line(`    Note: ${note}`)
    return report
  } catch (error) {
    // A wrong option (--mutant of another lesson) ends the command. A lesson that cannot run does not stop the others.
    if (error instanceof UsageError && error.problems.length === 0) throw error
    const broken =
      error instanceof UsageError
        ? [error.message, ...error.problems.map((p) => formatFolderProblem(p))]
        : [getErrorMessage(error)]
    broken.map(escapeControlChars).forEach(sayBroken)
    return { id, title, broken, variants: [], ok: false, wants: [], notes: [] }
  }
}

function variantPrinter({ learner = false }: Checking): (report: VariantReport) => void {
  const tell = variantReporter()
  return (report) => {
    tell(report)
    if (learner && report.kind === 'starter' && !report.broken) printStarterFeedback(report)
  }
}

function sayTotal(reports: LessonReport[], wallMs: number): void {
  const variants = reports.flatMap((report) => report.variants)
  const wrong = variants.filter((variant) => !variant.ok).length
  const broken = reports.filter((report) => report.broken.length > 0).length
  const all = `${plural(reports.length, 'lesson')}, ${plural(variants.length, 'variant')} in ${seconds(wallMs)}`
  const cached = variants.filter((variant) => variant.cached).length
  const reused = cached === 0 ? '' : dim(` (${cached} from the cache; --no-cache runs them again)`)
  if (wrong + broken === 0) printLine(`${mark(true)} ${all}: everything as expected${reused}`)
  else
    printLine(
      `${mark(false)} ${all}: ${[...(wrong > 0 ? [`${wrong} not as expected`] : []), ...(broken > 0 ? [`${plural(broken, 'lesson')} broken`] : [])].join(', ')}${reused}`,
    )
}

const jsonOf = ({ id, title, ok, broken, wants, notes, variants }: LessonReport) => ({
  id,
  title,
  ok,
  problems: broken,
  wants,
  notes,
  variants: variants.map(({ results, broken: _broken, cached = false, ...rest }) => ({
    ...rest,
    cached,
    ...(rest.kind === 'solution' && { costs: rankByCost(results) }),
    checks: results.map(({ id: check, seed, outcome, message, hint, hash }) => ({
      id: check,
      seed,
      outcome,
      message,
      hint,
      hash,
    })),
  })),
})
