import { buildExplainOption } from '../contract/explain-option.ts'
import type { Verdict } from '../contract/grade.ts'
import { withGuards } from '../contract/guards.ts'
import type { Lesson, LoadedLesson } from '../contract/lesson.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import { missingBeforeMerge } from '../course/lesson/publish-requirements.ts'
import { isSitting } from '../course/sitting/plan.ts'
import { getErrorMessage } from '../lib/error-message.ts'
import { runRequest } from '../runtime/run-request.ts'
import { describeOverBudget, describeTraffic } from './check-budget.ts'
import { checkSitting } from './check-sitting.ts'
import { fixMutant } from './fix-mutant.ts'
import { checkGuards, starterNote } from './guards.ts'
import { judgeVariant, type ServiceLogLookup } from './judge-variant.ts'
import { noCache, type Cache } from './cache-port.ts'
import { findPlaceholders } from './placeholders.ts'
import { explainUncounted, getCheckName } from './results.ts'
import { logKey, runChecks, type RunChecks } from './run-checks.ts'
import type { VariantReport } from './variant-report.ts'
import { listLessonVariants, type Variant } from './variants.ts'
import { formatProblem } from '../contract/usage-error.ts'
import type { LessonHost } from './lesson-host.ts'
import { namesOfChecks } from '../contract/check-names.ts'

export interface CheckOptions {
  seeds?: number[]
  mutant?: string
  /** Check only the solution. */
  solution?: boolean
  /** Check only the solutions of the steps. */
  steps?: boolean
  only?: string
  /** Run each step and mutant on a single seed, taking turns. The starter and the solution still run on all. */
  quick?: boolean
  /** Run only the checks that each mutant names, on a single seed. That does not prove that it fails no others. */
  namedChecks?: boolean
  /** Write the checks that each mutant fails into its mutant.yaml, and those that the starter passes into lesson.md. */
  fix?: boolean
  /** With `fix`, says which mutants' files may be written. By default, all. */
  mayFix?: (mutant: string) => boolean
  /** For the further variants of a lesson: with `fix`, write only the guards. */
  isFurtherVariant?: boolean
  /** Runs the checks of a variant; replaces the default. */
  run?: RunChecks
  /** Has the results of earlier runs. */
  results?: Cache
}

export interface LessonReport {
  id: string
  title: string
  /** The reasons why the lesson cannot be checked at all, each with file, line and way out. */
  broken: string[]
  variants: VariantReport[]
  ok: boolean
  /**
   * What the lesson still lacks before it can be part of the course, if all of it was checked. This does not affect the
   * verdict.
   */
  wants: string[]
  /** What else the author should know. This does not affect the verdict either. */
  notes: string[]
}

export const isWholeCheck = ({ mutant, only, solution, steps }: CheckOptions): boolean =>
  mutant === undefined && only === undefined && !solution && !steps

/** Checks one lesson. Reports each variant as soon as it and all variants before it are done. */
export async function checkLesson(
  host: LessonHost,
  loaded: LoadedLesson,
  options: CheckOptions,
  onVariant: (report: VariantReport) => void,
): Promise<LessonReport> {
  const { lesson } = loaded
  const report: LessonReport = {
    id: lesson.id,
    title: lesson.title,
    broken: [],
    variants: [],
    ok: false,
    wants: [],
    notes: [],
  }
  if (loaded.problems.length > 0)
    return { ...report, broken: loaded.problems.map((p) => formatProblem({ ...p, file: host.pathOf(p.file) })) }
  const running = isSitting(lesson)
    ? options.steps
      ? []
      : checkSitting(host, { ...loaded, lesson }, options)
    : listLessonVariants(host, loaded, options)
        .filter(({ kind }) => kind !== 'step' || options.only === undefined)
        .map((variant, i) => {
          const seeds = seedsFor(variant, i, lesson, options)
          return host
            .inSandbox((runtime) => checkVariant(host, variant, loaded, { ...options, seeds }, runtime))
            .catch((error: unknown) => lostReport(variant, getErrorMessage(error)))
        })
  for (const promise of running) {
    const variant = await promise
    report.variants.push(variant)
    onVariant(variant)
  }
  const whole = isWholeCheck(options)
  const ok = report.variants.every((variant) => variant.ok)
  const starter =
    whole && !lesson.guards && !lesson.sitting ? report.variants.find(({ kind }) => kind === 'starter') : undefined
  const notes = starter?.ok && starter.points > 0 ? [starterNote(starter)] : []
  notes.push(...report.variants.flatMap(({ results }) => [...describeOverBudget(results), ...describeTraffic(results)]))
  if (!whole) return { ...report, ok, notes }
  const explain = (check: string): string => explainUncounted(report.variants, check)
  const wants = ok ? missingBeforeMerge(options.fix ? await host.load() : loaded, explain) : []
  return { ...report, ok, notes, wants: [...(await listPlaceholders(host)), ...wants] }
}

async function listPlaceholders(host: LessonHost): Promise<string[]> {
  const file = host.pathOf('lesson.md')
  const found = findPlaceholders(file, await host.read(file))
  return found.map(({ line, sentence }) => `your own words in place of “${sentence}” (${file}:${line})`)
}

function seedsFor(
  { kind }: Variant,
  index: number,
  lesson: Lesson,
  { seeds = lesson.seeds, quick = false, namedChecks = false }: CheckOptions,
): number[] {
  const hasOneSeed = kind === 'mutant' ? quick || namedChecks : kind === 'step' && quick
  return hasOneSeed ? seeds.slice(index % seeds.length).slice(0, 1) : seeds
}

async function checkVariant(
  host: LessonHost,
  variant: Variant,
  loaded: LoadedLesson,
  options: CheckOptions & { seeds: number[] },
  runtime: SandboxRuntime,
): Promise<VariantReport> {
  const { lesson } = loaded
  const started = performance.now()
  const request = {
    run: runRequest(
      variant.files,
      await host.withPackages(variant.files, variant.lab),
      lesson.seeds[0] ?? 1,
      lesson.machinesDiffer,
    ),
    checks: lesson.checks,
    seeds: options.seeds,
    isGraded: true,
    // Authors are shown what a learner with the starter reads.
    ...(variant.kind === 'starter' ? buildExplainOption(variant.files) : {}),
    ...(variant.kind === 'solution' && { countInstructions: true }),
    ...(options.only === undefined ? {} : { only: options.only }),
    ...namesFor(variant, lesson, options),
  }
  const found = await (options.results ?? noCache)(
    { lesson: host.id, ...request, run: { ...request.run, runId: '' } },
    host.world,
    (outside) => (options.run ?? runChecks)(runtime, request, outside),
  )
  const { verdict, logs } = found.value
  const judged =
    options.fix && !options.isFurtherVariant && (options.mayFix?.(variant.name) ?? true)
      ? await fixMutant(host, variant, verdict)
      : narrow(variant, verdict, options)
  const { guards, problems } = await guardsOf(host, variant, loaded, verdict, options)
  const logOf: ServiceLogLookup = (result) => logs.get(logKey(result)) ?? ''
  const report = reportOf(
    judged,
    withGuards(verdict, guards),
    logOf,
    lesson.points,
    options,
    performance.now() - started,
  )
  const ok = report.ok && problems.length === 0
  if (ok) found.keep()
  return { ...report, ok, problems: [...report.problems, ...problems], cached: found.isCached }
}

/** A step runs only the checks that prove it. If it has none yet, any check shows whether its lab starts. */
function namesFor({ kind, fails, step }: Variant, { checks }: Lesson, options: CheckOptions): { names?: string[] } {
  if (kind === 'mutant' && options.namedChecks) return { names: fails }
  if (!step?.passes) return {}
  const names = [...step.passes, ...(step.next?.checks ?? [])]
  return { names: names.length > 0 ? names : namesOfChecks(checks).slice(0, 1) }
}

/** Only the starter on the lesson's own seeds can tell whether the guards are right. */
async function guardsOf(
  files: LessonHost,
  { kind, source }: Variant,
  { lesson, drawn }: LoadedLesson,
  verdict: Verdict,
  { seeds, only, fix = false }: CheckOptions,
): Promise<{ guards: string[] | undefined; problems: string[] }> {
  const { guards } = lesson
  const hasOwnSeeds = String(seeds?.toSorted()) === String(lesson.seeds.toSorted())
  // A starter that passes everything is a problem of its own.
  const isSolved = only === undefined && verdict.results.every(({ outcome }) => outcome === 'passed')
  if (guards === undefined || kind !== 'starter' || !hasOwnSeeds || isSolved) return { guards, problems: [] }
  return checkGuards(files, guards, verdict, { source, fix, mayHaveMore: only !== undefined || drawn !== undefined })
}

/** Reports a variant whose sandbox was lost while it was checked. */
function lostReport({ kind, name }: Variant, reason: string): VariantReport {
  return {
    kind,
    name,
    ok: false,
    broken: true,
    summary: 'could not be checked',
    problems: [reason],
    points: 0,
    pointsMax: 0,
    wallMs: 0,
    results: [],
  }
}

/**
 * If only some checks ran (-k), a mutant can fail only those. The hint may belong to one that did not run, so it is
 * then not required.
 */
function narrow(variant: Variant, verdict: Verdict, { only }: CheckOptions): Variant {
  if (only === undefined) return variant
  const ran = new Set(verdict.results.map(getCheckName))
  const fails = variant.fails.filter((name) => ran.has(name))
  return { ...variant, fails, hint: fails.length === variant.fails.length ? variant.hint : '', partly: true }
}

function reportOf(
  variant: Variant,
  verdict: Verdict,
  logOf: ServiceLogLookup,
  points: number,
  options: CheckOptions,
  wallMs: number,
): VariantReport {
  const { kind, name } = variant
  const common = {
    kind,
    name,
    points: verdict.points,
    pointsMax: verdict.pointsMax,
    wallMs: Math.round(wallMs),
    results: verdict.results,
  }
  if (verdict.error !== '')
    return { ...common, ok: false, broken: true, summary: 'the checks could not run', problems: [verdict.error] }
  const judgement = judgeVariant(variant, verdict, logOf)
  if (kind === 'solution' && options.only === undefined && verdict.pointsMax !== points) {
    const advice = Number.isInteger(verdict.pointsMax)
      ? `write points: ${verdict.pointsMax}`
      : 'change their points so that they add up to a whole number'
    judgement.problems.push(
      `${variant.source}: points: ${points}, but its checks are worth ${verdict.pointsMax}; ${advice}`,
    )
  }
  return { ...common, broken: false, ...judgement, ok: judgement.problems.length === 0 }
}
