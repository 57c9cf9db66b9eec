import type { Verdict } from '../../contract/grade.ts'
import type { Lesson, LoadedLesson } from '../../contract/lesson.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/world.ts'
import { loadLesson } from '../../lesson/load.ts'
import { missingBeforeMerge } from '../../lesson/publish-requirements.ts'
import { isSitting } from '../../sitting/plan.ts'
import { messageOf, problemText } from '../errors.ts'
import { withPackagesSaid } from '../packages/provide.ts'
import { runRequest } from '../request.ts'
import { checkSitting } from './check-sitting.ts'
import { fixMutant } from './fix.ts'
import { judge, type LogOf } from './judge-variant.ts'
import { nameOf } from './results.ts'
import { logKey, runChecks, type RunChecks } from './run-checks.ts'
import type { VariantReport } from './variant-report.ts'
import { variantsOf, type Variant } from './variants.ts'
import type { Workers } from './workers.ts'

export interface CheckOptions {
  seeds?: number[]
  mutant?: string
  only?: string
  /** Run each mutant on a single seed, taking turns. The starter and the solution still run on all. */
  quick?: boolean
  /** Write the checks that each mutant fails into its mutant.yaml. */
  fix?: boolean
  /** Runs the checks of a variant; replaces the default. */
  run?: RunChecks
}

export type { VariantReport }

export interface LessonReport {
  id: string
  title: string
  /** The reasons why the lesson cannot be checked at all, each with file, line and way out. */
  broken: string[]
  variants: VariantReport[]
  ok: boolean
  /** What the lesson still lacks before it can be part of the course, if all of it was checked. This does not affect the verdict. */
  wants: string[]
}

/** Checks one lesson. Reports each variant as soon as it and all variants before it are done. */
export async function checkLesson(
  dir: string, loaded: LoadedLesson, world: OutsideWorld | null, options: CheckOptions, workers: Workers, onVariant: (report: VariantReport) => void,
): Promise<LessonReport> {
  const { lesson } = loaded
  const report: LessonReport = { id: lesson.id, title: lesson.title, broken: [], variants: [], ok: false, wants: [] }
  if (loaded.problems.length > 0) return { ...report, broken: loaded.problems.map((p) => problemText(p, dir)) }
  const running = isSitting(lesson) ? await checkSitting(dir, { ...loaded, lesson }, world, options, workers) : variantsOf(dir, loaded, options).map((variant, i) =>
    workers.run((runtime) => checkVariant(dir, variant, lesson, world, { ...options, seeds: seedsFor(variant, i, lesson, options) }, runtime), dir)
      .catch((error: unknown) => lostReport(variant, messageOf(error))))
  for (const promise of running) {
    const variant = await promise
    report.variants.push(variant)
    onVariant(variant)
  }
  const whole = options.mutant === undefined && options.only === undefined
  const ok = report.variants.every((variant) => variant.ok)
  return { ...report, ok, wants: ok && whole ? missingBeforeMerge(options.fix ? await loadLesson(dir) : loaded) : [] }
}

function seedsFor({ kind }: Variant, place: number, lesson: Lesson, { seeds = lesson.seeds, quick = false }: CheckOptions): number[] {
  return quick && kind === 'mutant' ? seeds.slice(place % seeds.length).slice(0, 1) : seeds
}

async function checkVariant(
  dir: string, variant: Variant, lesson: Lesson, world: OutsideWorld | null, options: CheckOptions & { seeds: number[] }, runtime: SandboxRuntime,
): Promise<VariantReport> {
  const started = performance.now()
  const request = {
    run: runRequest(variant.files, await withPackagesSaid(dir, variant.files, variant.lab), lesson.seeds[0] ?? 1), checks: lesson.checks, seeds: options.seeds,
    ...(options.only === undefined ? {} : { only: options.only }),
  }
  const { verdict, logs } = await (options.run ?? runChecks)(runtime, request, world)
  const judged = options.fix ? await fixMutant(variant, verdict) : narrow(variant, verdict, options)
  return reportOf(judged, verdict, (result) => logs.get(logKey(result)) ?? '', lesson.points, options, performance.now() - started)
}

/** Reports a variant whose sandbox was lost while it was checked. */
function lostReport({ kind, name }: Variant, reason: string): VariantReport {
  return { kind, name, ok: false, broken: true, summary: 'could not be checked', problems: [reason], points: 0, pointsMax: 0, wallMs: 0, results: [] }
}

/** If only some checks ran (-k), a mutant can fail only those. The hint may belong to one that did not run, so it is then not required. */
function narrow(variant: Variant, verdict: Verdict, { only }: CheckOptions): Variant {
  if (only === undefined) return variant
  const ran = new Set(verdict.results.map(nameOf))
  const fails = variant.fails.filter((name) => ran.has(name))
  return { ...variant, fails, hint: fails.length === variant.fails.length ? variant.hint : '', partly: true }
}

function reportOf(variant: Variant, verdict: Verdict, logOf: LogOf, points: number, options: CheckOptions, wallMs: number): VariantReport {
  const { kind, name } = variant
  const common = { kind, name, points: verdict.points, pointsMax: verdict.pointsMax, wallMs: Math.round(wallMs), results: verdict.results }
  if (verdict.error !== '') return { ...common, ok: false, broken: true, summary: 'the checks could not run', problems: [verdict.error] }
  const judgement = judge(variant, verdict, logOf)
  if (kind === 'solution' && options.only === undefined && verdict.pointsMax !== points) {
    judgement.problems.push(`${variant.source}: points: ${points}, but its checks are worth ${verdict.pointsMax}; write points: ${verdict.pointsMax}`)
  }
  return { ...common, broken: false, ...judgement, ok: judgement.problems.length === 0 }
}
