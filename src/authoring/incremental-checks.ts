import { sha256 } from '@noble/hashes/sha2.js'
import type { CheckRequest, CheckResult } from '../contract/grade.ts'
import { computeVerdict } from '../checks/grade/verdict.ts'
import { isMachineFailure } from '../contract/machine-failure.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'
import { hasPromise } from '../contract/promises.ts'
import { toHex } from '../lib/bytes.ts'
import type { Cache } from './cache-port.ts'
import { getCheckName } from './results.ts'
import { logKey, runChecks, type VerdictWithLogs, type RunChecks } from './run-checks.ts'
import { splitTestFile } from './split-test-file.ts'

const IS_TESTS = /(^|\/)(test_[^/]*|[^/]*_test)\.py$/
/** The number of results to keep, the latest ones. An author who undoes a change finds the earlier results here. */
const MAX_CACHED_RESULTS = 10_000

const digest = (value: unknown): string => toHex(sha256(new TextEncoder().encode(JSON.stringify(value))))

/** A requested test, and a hash of everything that can change its result. */
interface Known {
  file: string
  name: string
  key: string
}

/**
 * Runs only the checks that a change can affect. Runs are deterministic, so a result stays valid as long as the
 * services' files, the lab, the seeds, the outside world and the check itself stay the same.
 */
export class CheckMemory {
  readonly #whole = new Map<string, VerdictWithLogs>()
  readonly #results = new Map<string, { results: CheckResult[]; logs: [string, string][] }>()
  readonly #texts = new Map<string, unknown>()
  readonly #run: RunChecks
  /** A hash of the outside world, which is code. */
  world = ''
  /** The number of checks that have run, each on all its seeds. */
  ran = 0

  constructor(run: RunChecks = runChecks) {
    this.#run = run
  }

  readonly run: RunChecks = async (runtime, request, world) => {
    const { checks, names, only } = request
    const key = digest([baseOf(request, this.world), checks, names, only])
    // Results of some checks must not pass for those of all.
    const run = names === undefined && only === undefined ? this.#runChanged : this.#run
    const checked = this.#whole.get(key) ?? (await run(runtime, request, world))
    // The machine may do better next time.
    if (!isMachineFailure(checked.verdict.error)) this.#whole.set(key, checked)
    forget(this.#whole)
    return checked
  }

  /** Remembers the runs of the lesson's text. Packages are left out of the key, because the files decide them. */
  readonly text: Cache = async <T>(
    inputs: object,
    world: OutsideWorld | null,
    run: (world: OutsideWorld | null) => Promise<T>,
  ) => {
    const key = digest([
      JSON.stringify(inputs, (name, value: unknown) => (name === 'lab' ? undefined : value)),
      this.world,
    ])
    const isCached = this.#texts.has(key)
    const value = isCached ? (this.#texts.get(key) as T) : await run(world)
    const keep = (): void => {
      this.#texts.set(key, value)
      forget(this.#texts)
    }
    return { value, isCached, keep }
  }

  readonly #runChanged: RunChecks = async (runtime, request, world) => {
    const tests = testsOf(request, this.world)
    const missing = tests.filter(({ key }) => !this.#results.has(key))
    if (missing.length > 0 || tests.length === 0) {
      const isWhole = missing.length === tests.length
      const checked = await this.#run(
        runtime,
        isWhole ? request : { ...request, only: missing.map(({ name }) => name).join(' or ') },
        world,
      )
      this.ran += checked.verdict.results.length
      // A broken check file gives no results for its tests, and tests outside of functions (in a class) cannot be told
      // apart.
      if (checked.verdict.error !== '' || !this.#keep(tests, missing, checked))
        return isWhole ? checked : this.#run(runtime, request, world)
    }
    const known = tests.map(({ key }) => this.#results.get(key)!)
    return {
      verdict: computeVerdict(
        known.flatMap(({ results }) => results),
        '',
      ),
      logs: new Map(known.flatMap(({ logs }) => logs)),
    }
  }

  /** Stores the results of the requested tests. Returns whether every result belongs to one of the tests. */
  #keep(tests: readonly Known[], asked: readonly Known[], { verdict, logs }: VerdictWithLogs): boolean {
    const of = ({ file, name }: Known) =>
      verdict.results.filter((result) => result.id.startsWith(`${file}::`) && getCheckName(result) === name)
    if (tests.flatMap(of).length !== verdict.results.length) return false
    for (const test of asked) {
      const results = of(test)
      this.#results.set(test.key, {
        results,
        logs: results.flatMap((result) =>
          logs.has(logKey(result)) ? [[logKey(result), logs.get(logKey(result))!]] : [],
        ),
      })
    }
    forget(this.#results)
    return true
  }
}

function forget(known: Map<string, unknown>): void {
  for (const key of known.keys()) {
    if (known.size <= MAX_CACHED_RESULTS) return
    known.delete(key)
  }
}

function baseOf({ run, seeds }: CheckRequest, world: string): string {
  const { packages = {}, ...lab } = run.lab
  return digest([run.files, lab, Object.keys(packages), run.seed, run.machinesDiffer, seeds, world])
}

function testsOf(request: CheckRequest, world: string): Known[] {
  const files = Object.entries(request.checks).sort(([a], [b]) => (a < b ? -1 : 1))
  const sources = files.map(([file, source]) => ({ file, source: typeof source === 'string' ? source : '' }))
  const parsed = sources
    .filter(({ file }) => IS_TESTS.test(file))
    .map(({ file, source }) => ({ file, ...splitTestFile(source) }))
  const isImported = (file: string): boolean =>
    sources.some(({ source }) =>
      source.match(/^\s*(from|import)\s.*/gm)?.some((line) => line.includes(file.slice(file.lastIndexOf('/') + 1, -3))),
    )
  const base = digest([
    baseOf(request, world),
    files.filter(([file, source]) => !IS_TESTS.test(file) || isImported(file) || hasPromise(source)),
    // Only a run of everything shows what these have: a mistake, or tests in a class.
    parsed
      .filter(({ tests, rest }) => tests.size === 0 || /^class\s/m.test(rest))
      .map(({ file, rest }) => [file, rest]),
  ])
  return parsed.flatMap(({ file, tests, rest }) =>
    [...tests].map(([name, text]) => {
      const others = [...tests].filter(([other]) => other !== name && new RegExp(`\\b${other}\\b`).test(text))
      return { file, name, key: digest([base, file, rest, text, others]) }
    }),
  )
}
