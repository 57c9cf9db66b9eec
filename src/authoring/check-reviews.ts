import { isFailure } from '../contract/check-outcome.ts'
import type { Files } from '../contract/files.ts'
import type { LoadedLesson } from '../contract/lesson.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import type { Action, Puzzle, Review } from '../contract/review.ts'
import type { RunRequest } from '../contract/run.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import { applyHunks } from '../course/diff/apply-diff.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { compareOutcomes, type EffectComparison } from '../course/review/compare.ts'
import { runTrials, type Outcome } from '../course/review/trial.ts'
import { getErrorMessage } from '../lib/error-message.ts'
import { noCache, type Cache, type CacheResult } from './cache-port.ts'
import type { LessonHost } from './lesson-host.ts'
import { requestRun } from './request-run.ts'
import { getCheckName } from './results.ts'
import { runChecks } from './run-checks.ts'
import type { VariantReport } from './variant-report.ts'

type Judgement = Pick<VariantReport, 'summary' | 'problems'> & { runs: CacheResult<unknown>[] }

/**
 * [RV3] Proves a lesson's reviews on its first seed. The proof of a bug must show a difference from the solution. A
 * correct change must show none under any of the lesson's proofs, and must pass the lesson's checks.
 */
export function checkReviews(host: LessonHost, loaded: LoadedLesson, cache: Cache = noCache): Promise<VariantReport>[] {
  const { lesson, reviews = [] } = loaded
  const main = overlay(buildStarterFiles(lesson), lesson.solution)
  const bugs = reviews.filter(({ bug }) => bug !== undefined)
  const proofs = bugs.map(({ bug }) => bug!.proof)
  const seed = lesson.seeds[0] ?? 1

  const runOf = (files: Files): Promise<RunRequest> => requestRun(host, lesson, files)
  const keyOf = (run: RunRequest) => ({ lesson: host.id, run: { ...run, runId: '' } })
  const tryOut = async (
    runtime: SandboxRuntime,
    files: Files,
    trials: Action[][],
    goal?: string,
  ): Promise<CacheResult<Outcome[]>> => {
    const run = await runOf(files)
    return cache({ ...keyOf(run), trials, goal }, host.world, async (world) =>
      trials.length === 0 ? [] : runTrials(runtime, run, trials, { world: world ?? undefined, judge: goal }),
    )
  }
  const failuresOf = async (
    runtime: SandboxRuntime,
    files: Files,
    checks: Record<string, string>,
  ): Promise<CacheResult<string[]>> => {
    const request = { run: await runOf(files), checks, seeds: [seed], untilFailed: true }
    const checked = await cache({ ...request, ...keyOf(request.run) }, host.world, (world) =>
      runChecks(runtime, request, world),
    )
    const { results, error } = checked.value.verdict
    if (error !== '') throw new Error(error)
    const failed = results.filter(isFailure)
    return { ...checked, value: failed.map((result) => `${getCheckName(result)}: ${result.message}`) }
  }

  /** [RV11] The service passes the puzzle's tests, and the goal takes both the solution's moves and the bug. */
  async function judgePuzzle(puzzle: Puzzle, branch: Files, runtime: SandboxRuntime): Promise<Judgement> {
    const moves = puzzle.solution.map(({ action }) => action)
    const tested = await failuresOf(runtime, branch, { 'checks/test_puzzle.py': puzzle.tests })
    const withBug = await tryOut(runtime, branch, [moves, []], puzzle.judge)
    const without = await tryOut(runtime, main, [moves], puzzle.judge)
    const [solved, untouched, innocent] = [...withBug.value, ...without.value].map(({ evidence }) => evidence)
    const problems = [
      ...tested.value.map((failure) => `the puzzle's service must pass tests.py, but fails ${failure}`),
      ...(solved ? [] : ["the puzzle's `solution` does not reach the goal of goal.py"]),
      ...(untouched ? [`the puzzle's goal is reached without any action: ${untouched}`] : []),
      ...(innocent ? [`the puzzle's goal is also reached without the change: ${innocent}`] : []),
    ]
    const summary = problems.length === 0 ? `Puzzle solved: ${solved}` : 'The puzzle does not work'
    return { summary, problems, runs: [tested, withBug, without] }
  }
  let onMain: Promise<CacheResult<Outcome[]>> | undefined

  async function judge(review: Review, runtime: SandboxRuntime): Promise<Judgement> {
    const source = host.pathOf(`reviews/${review.name}/review.yaml`)
    const branch = applyHunks(main, review.hunks)
    const before = await (onMain ??= tryOut(runtime, main, proofs))
    const after = await tryOut(runtime, branch, review.bug ? [review.bug.proof] : proofs)
    if (review.bug) {
      const compared = compareOutcomes(before.value[bugs.indexOf(review)]!, after.value[0]!).flat()
      const found = compared.find(({ differs }) => differs)
      const seen = compared.map(({ what, main: lines }) => `\n${what}: ${shortened(lines)}`).join('')
      const runs = [before, after]
      if (!found) {
        const problem = `${source}: the proof has the same outcome with and without the change${seen}`
        return { summary: 'not proved', problems: [problem], runs }
      }
      if (!review.puzzle) return { summary: `proved. ${textOf(found)}`, problems: [], runs }
      const puzzle = await judgePuzzle(review.puzzle, branch, runtime)
      return {
        summary: `proved. ${puzzle.summary}`,
        problems: puzzle.problems.map((problem) => `${source}: ${problem}`),
        runs: [...runs, ...puzzle.runs],
      }
    }
    const differences = bugs.flatMap(({ name }, i) =>
      compareOutcomes(before.value[i]!, after.value[i]!)
        .flat()
        .filter(({ differs }) => differs)
        .map((found) => `${source}: no \`bug\` is set, but the proof of ${name} shows a difference. ${textOf(found)}`),
    )
    const checked = await failuresOf(runtime, branch, lesson.checks)
    const failures = checked.value.map((failure) => `${source}: no \`bug\` is set, but the change fails ${failure}`)
    const problems = [...differences, ...failures]
    return { summary: problems.length === 0 ? 'correct' : 'not correct', problems, runs: [before, after, checked] }
  }

  return reviews.map(async (review) => {
    let started = performance.now()
    const common = { kind: 'review' as const, name: review.name, points: 0, pointsMax: 0, results: [] }
    const wallMs = () => Math.round(performance.now() - started)
    try {
      const { runs, ...judged } = await host.inSandbox((runtime) => {
        started = performance.now()
        return judge(review, runtime)
      })
      const ok = judged.problems.length === 0
      if (ok) for (const run of runs) run.keep()
      return { ...common, ...judged, ok, broken: false, wallMs: wallMs(), cached: runs.every((run) => run.isCached) }
    } catch (error) {
      const problems = [getErrorMessage(error)]
      return { ...common, ok: false, broken: true, summary: 'could not be checked', problems, wallMs: wallMs() }
    }
  })
}

const shortened = (lines: string[]): string =>
  lines
    .join(', ')
    .replace(/\s+/g, ' ')
    .replace(/(?<=^.{80}).+/, '…')
const textOf = ({ what, main, branch }: EffectComparison): string =>
  `${what}: ${shortened(main)} becomes ${shortened(branch)}`
