import { HOME } from '../contract/container.ts'
import { getFileText, selectTextFiles, type Files } from '../contract/files.ts'
import type { Lesson } from '../contract/lesson.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { DEFAULT_EPOCH } from '../contract/run.ts'
import type { SandboxRuntime } from '../contract/runtime.ts'
import { UsageError } from '../contract/usage-error.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { readLab } from '../lab/read-lab.ts'
import { runRequest } from '../runtime/run-request.ts'
import type { LessonHost } from './lesson-host.ts'

/** A solution with one mistake, as printed by python/authoring/mutants.py. */
export interface Mutation {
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
}

export interface MutationReport {
  generated: number
  tried: number
  /** The mutations that pass every check on the lesson's first seed. */
  survivors: Mutation[]
}

/** Mutation testing: finds wrong solutions that a lesson's checks accept. */
export async function testMutations(
  host: LessonHost,
  lesson: Lesson,
  { mutator, most, errorPathOnly }: MutationOptions,
): Promise<MutationReport> {
  const all = (await host.inSandbox((runtime) => generateMutations(lesson, mutator, runtime))).filter(
    (mutation) => isInLearnersCode(lesson, mutation) && (mutation.isErrorPath || !errorPathOnly),
  )
  const tried = sample(all, most)
  const survived = await Promise.all(
    tried.map((mutation) => host.inSandbox((runtime) => survives(host, lesson, mutation, runtime))),
  )
  return { generated: all.length, tried: tried.length, survivors: tried.filter((_, i) => survived[i]) }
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

export const readMutatedLine = (files: Files, { file, line }: Mutation): string =>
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

async function survives(
  host: LessonHost,
  { start, solution, checks, seeds }: Lesson,
  { file, source }: Mutation,
  runtime: SandboxRuntime,
): Promise<boolean> {
  const files = overlay(start, solution, { [file]: source })
  const { lab } = readLab(files)
  if (lab === null) return false
  const request = {
    run: runRequest(files, await host.withPackages(files, lab), seeds[0]!),
    checks,
    seeds: seeds.slice(0, 1),
    untilFailed: true,
  }
  const { error, results } = await runtime.check(request, { result: () => {}, log: () => {} }, host.world ?? undefined)
  return error === '' && results.every(({ outcome }) => outcome === 'passed' || outcome === 'skipped')
}
