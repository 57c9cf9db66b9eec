import { diffLines } from 'diff'
import { isFailure, isProvedFailure } from '../contract/check-outcome.ts'
import { HOME } from '../contract/container.ts'
import { getFileText, selectTextFiles, type Files } from '../contract/files.ts'
import type { CheckRequest, CheckResult, Verdict } from '../contract/grade.ts'
import type { HarmlessMutation, Lesson, LoadedLesson } from '../contract/lesson.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { DEFAULT_EPOCH } from '../contract/run.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import { formatProblem, UsageError } from '../contract/usage-error.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { readLab } from '../lab/read-lab.ts'
import { runRequest } from '../runtime/run-request.ts'
import { KillOrder } from './kill-order.ts'
import type { LessonHost } from './lesson-host.ts'
import { getCheckName } from './results.ts'

/** A solution with one mistake, as printed by python/authoring/mutants.py. */
export interface Mutation {
  /** Its file, function, line of code and change. */
  name: string
  file: string
  line: number
  what: string
  isErrorPath: boolean
  source: string
}

export interface MutationOptions {
  /** The files of python/authoring, in a folder .mutator/. */
  mutator: Files
  /** The maximum number of mutations to try. */
  most: number
  errorPathOnly: boolean
  /** Try only the mutations whose names contain one of these, even if they are recorded as harmless. */
  only?: string[] | undefined
  onTried?: (mutation: Mutation, killer: CheckResult | undefined) => void
}

export interface MutationReport {
  /** How many there are to try. */
  generated: number
  tried: number
  /** The mutations that pass every check on the lesson's first seed. */
  survivors: Mutation[]
  /** The others, each with the check that fails it. One that keeps the checks from running has none. */
  caught: { mutation: Mutation; by: string | null }[]
  /** How many were left out because the lesson records them as harmless. */
  harmless: number
  /** Such records for which the solution has no mutation. */
  stale: HarmlessMutation[]
}

/** [G6] Mutation testing: generates mutants, and finds those that a lesson's checks accept. */
export async function testMutations(
  host: LessonHost,
  { lesson, harmless = [] }: Pick<LoadedLesson, 'lesson' | 'harmless'>,
  { mutator, most, errorPathOnly, only, onTried }: MutationOptions,
): Promise<MutationReport> {
  const generated = await host.inSandbox((runtime) => generateMutations(lesson, mutator, runtime))
  const own = generated.filter((mutation) => isInLearnersCode(lesson, mutation))
  const unknown = only?.find((text) => !own.some(({ name }) => name.includes(text)))
  if (unknown !== undefined)
    throw new UsageError(`No mutant has "${unknown}" in its name. Use a file, a function or part of a line.`)
  const chosen = own.filter(({ isErrorPath }) => isErrorPath || !errorPathOnly)
  const open = chosen.filter(({ name }) =>
    only ? only.some((text) => name.includes(text)) : !harmless.some((record) => record.name === name),
  )
  const tried = sample(open, most)
  const outcomes = tried.length === 0 ? [] : await tryMutations(host, lesson, tried, onTried)
  return {
    generated: open.length,
    tried: tried.length,
    survivors: outcomes.filter(({ survives }) => survives).map(({ mutation }) => mutation),
    caught: outcomes.filter(({ survives }) => !survives).map(({ mutation, by }) => ({ mutation, by })),
    harmless: only ? 0 : chosen.length - open.length,
    stale: harmless.filter((record) => !own.some(({ name }) => name === record.name)),
  }
}

type Outcome = MutationReport['caught'][number] & { survives: boolean }

async function tryMutations(
  host: LessonHost,
  lesson: Lesson,
  mutations: Mutation[],
  onTried: MutationOptions['onTried'],
): Promise<Outcome[]> {
  const solved = await host.inSandbox((runtime) => check(host, lesson, {}, { countInstructions: true }, runtime))
  const problem = solved.error || solved.results.find(isFailure)?.message
  if (problem !== undefined)
    throw new UsageError(
      `The solution must pass its checks first, or every mistake would seem to be caught: ${problem}`,
    )
  const order = new KillOrder(solved.results)
  const tryOne = async (mutation: Mutation, runtime: SandboxRuntime): Promise<Outcome> => {
    const changed = { [mutation.file]: mutation.source }
    const verdict = await check(host, lesson, changed, { first: order.for(mutation) }, runtime)
    const killer = verdict.results.find(isProvedFailure)
    if (killer && !killer.notStarted) order.record(killer.id, mutation)
    onTried?.(mutation, killer)
    return { mutation, by: killer ? getCheckName(killer) : null, survives: verdict.error === '' && !killer }
  }
  return Promise.all(mutations.map((one) => host.inSandbox((runtime) => tryOne(one, runtime))))
}

async function generateMutations({ solution }: Lesson, mutator: Files, runtime: SandboxRuntime): Promise<Mutation[]> {
  const programs = Object.fromEntries(
    Object.entries(selectTextFiles(solution)).filter(([file]) => file.endsWith('.py')),
  )
  let stdout = ''
  let stderr = ''
  const files: Files = { ...programs, ...mutator }
  const { code } = await runtime.exec(
    {
      argv: ['python', '.mutator/mutants.py', ...Object.keys(programs)],
      files,
      cwd: HOME,
      env: {},
      seed: 1,
      epoch: DEFAULT_EPOCH,
    },
    (stream, text) => {
      if (stream === 'stdout') stdout += text
      else stderr += text
    },
  )
  if (code !== 0) throw new UsageError(`The solution cannot be read: ${stderr.trim().split('\n').at(-1) ?? ''}`)
  return stdout
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Mutation)
}

/** The changed lines and those between them, each after `-`, `+` or a space. Common indentation is removed. */
export function diffMutation(files: Files, { file, source }: Pick<Mutation, 'file' | 'source'>): string[] {
  const parts = diffLines(getFileText(files, file) ?? '', source)
  const lines = parts
    .filter(({ added, removed }, i) => added || removed || (i > 0 && i < parts.length - 1))
    .flatMap(({ added, removed, value }) =>
      (value.match(/.*\S.*/g) ?? []).map((text) => ({ sign: added ? '+' : removed ? '-' : ' ', text })),
    )
  const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)))
  return lines.map(({ sign, text }) => `${sign} ${text.slice(indent)}`)
}

const readMutatedLine = (files: Files, { file, line }: Mutation): string =>
  (getFileText(files, file) ?? '').split('\n')[line - 1] ?? ''

/**
 * Ignores mistakes in lines that the starter already contains, because learners do not write those. On the error path,
 * lines such as `finally:` recur, so the line above has to match too.
 */
function isInLearnersCode(lesson: Lesson, mutation: Mutation): boolean {
  const [start, solution] = [buildStarterFiles(lesson), lesson.solution]
  const lines = [
    readMutatedLine(solution, { ...mutation, line: mutation.line - 1 }),
    readMutatedLine(solution, mutation),
  ]
  const given = `\n\n${getFileText(start, mutation.file) ?? ''}\n`
  return !given.includes(`\n${lines.slice(mutation.isErrorPath ? 0 : 1).join('\n')}\n`)
}

/** Mistakes on the error path come first, because checks miss those most often. */
function sample(all: Mutation[], most: number): Mutation[] {
  const first = spread(
    all.filter(({ isErrorPath }) => isErrorPath),
    most,
  )
  const picked = new Set([
    ...first,
    ...spread(
      all.filter(({ isErrorPath }) => !isErrorPath),
      most - first.length,
    ),
  ])
  return all.filter((mutation) => picked.has(mutation))
}

/** Picks `most` of them, evenly spread over the whole program. */
const spread = <T>(all: T[], most: number): T[] =>
  all.length <= most ? all : Array.from({ length: most }, (_, i) => all[Math.floor((i * all.length) / most)]!)

async function check(
  host: LessonHost,
  { start, solution, checks, seeds, machinesDiffer }: Lesson,
  changed: Files,
  options: Pick<CheckRequest, 'first' | 'countInstructions'>,
  runtime: SandboxRuntime,
): Promise<Verdict> {
  const files = overlay(start, solution, changed)
  const { lab, problems } = readLab(files)
  if (lab === null) return { results: [], points: 0, pointsMax: 0, error: problems.map(formatProblem).join('\n') }
  const request = {
    run: runRequest(files, await host.withPackages(files, lab), seeds[0]!, machinesDiffer),
    checks,
    seeds: seeds.slice(0, 1),
    isGraded: true,
    untilFailed: true,
    ...options,
  }
  return runtime.check(request, { result: () => {}, log: () => {} }, host.world ?? undefined)
}
