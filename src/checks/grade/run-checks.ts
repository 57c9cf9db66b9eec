import { isFailure, isProvedFailure } from '../../contract/check-outcome.ts'
import type { CheckResult, Verdict } from '../../contract/grade.ts'
import type { CheckListener } from '../../contract/runtime.ts'
import { testRules } from '../../lab/prometheus/unit-tests.ts'
import { groupBy } from '../../lib/group-by.ts'
import { CallerGuard } from './caller-guard.ts'
import { Causes } from './cause/causes.ts'
import { decideOutcome, leaveUndecided } from './decide-outcome.ts'
import { LabApi } from './lab-api.ts'
import { collectEvidence, type FailureEvidence } from './failure-evidence.ts'
import { runExperimentFile } from './experiment/run.ts'
import { answerImageRequest } from './image.ts'
import { judgeSpec, type JudgeRequest as SessionRequest, type JudgeSpec } from './judge-process.ts'
import { toTestsAnswer, FirstFailure, type TestsAnswer } from './learner-tests.ts'
import {
  answerWhenInterrupted,
  CheckMistake,
  readRequest,
  WorldEnded,
  type Answer,
  type Check,
  type JudgeRequest,
  type RequestOf,
} from './judge-protocol.ts'
import { SearchInCheck } from './search-in-check.ts'
import type { Searches } from './search-port.ts'
import { StartUpCrashes } from './start-up-crash.ts'
import { yieldRegularly } from './yield-to-event-loop.ts'
import { findSourceLimits } from './source-limits.ts'
import { describeUnvisitedRoutes, type RoutesOf } from './unvisited-routes.ts'
import { computeVerdict } from './verdict.ts'
import type { NotStarted } from './wait-until-ready.ts'
import type { GradeWorld } from './advance-time.ts'
import { OtherWorlds, FreshWorlds, type FreshWorld, type FreshWorldsDeps } from './fresh-worlds.ts'

export type { FreshWorld }

export interface CheckDeps extends FreshWorldsDeps {
  /**
   * Starts the judge's Python, which runs argv as a script in its own process. `call` answers machine.call. Resolves
   * when the process has ended.
   */
  judge(
    spec: JudgeSpec,
    call: (request: string) => Promise<string>,
    onOutput: (stream: 'stdout' | 'stderr', text: string) => void,
  ): Promise<{ code: number; detail: string }>
  /** [G17] The same for tests that the learner has written. Absent while such tests run. */
  learnerTests?: CheckDeps['judge']
  searches?: Searches
  /** Set if the caller steers the worlds (E9), so that none can be left undisturbed. */
  isSteered?: true
  /**
   * Set if several judges share the checks: the seed with which to boot the lab before the first check, and a function
   * that returns the next check.
   */
  shared?: { seed: number; next(): Promise<number | null> }
  /** Whether the judge has been dismissed. */
  isInterrupted?: () => boolean
  /** [G49] The work of all services so far, if the request asks for it. */
  instructions?: () => number
  /** [G51] Set for authors, who are told which routes their generated traffic leaves out. */
  routesOf?: RoutesOf
}

/** Runs the checks of a lesson against the learner's files. Rejects only if the grader itself fails. */
export async function runChecks(request: SessionRequest, deps: CheckDeps, listener: CheckListener): Promise<Verdict> {
  const session = new Session(request, deps, listener)
  try {
    return await session.run()
  } finally {
    session.dispose()
  }
}

/** pytest's own exit codes (pytest.ExitCode). */
const TESTS_FAILED = 1
const NOTHING_COLLECTED = 5
const OUTPUT_LINES = 8

/** Keeps the checks of each seed together, because another seed needs another boot. */
function orderUntilFailed(checks: Check[], first: string[] = []): number[] {
  const rank = (place: number): number => [...first, checks[place]!.id].indexOf(checks[place]!.id)
  const bySeed = groupBy(checks.keys(), (place) => checks[place]!.seed)
  return [...bySeed.values()].flatMap((places) => places.sort((a, b) => rank(a) - rank(b)))
}

/** One run of the judge, from its first request to its end. */
class Session {
  readonly #request: SessionRequest
  readonly #deps: CheckDeps
  readonly #listener: CheckListener
  readonly #worlds: FreshWorlds
  readonly #otherWorlds: OtherWorlds
  readonly #yieldNow: () => Promise<void>
  readonly #results: CheckResult[] = []
  #labApi: LabApi | null = null
  #world: GradeWorld | null = null
  #notStarted: NotStarted | null = null
  readonly #crashes: StartUpCrashes
  readonly #causes: Causes
  readonly #guard: CallerGuard | null
  /** Results of the learner's tests, by seed, file and services. */
  readonly #tests = new Map<string, { answer: TestsAnswer; failed: FailureEvidence | null }>()
  /**
   * What the check shows if it fails, unless it is its own world: a failed test of the learner's, or the worst run of a
   * search.
   */
  #shown: FailureEvidence | null = null
  /** The world that the fixture has opened. A search has others. */
  #opened: { labApi: LabApi; world: GradeWorld; at: number } | null = null
  readonly #search: SearchInCheck
  /** The current check. */
  #check: Check | null = null
  /** The count of instructions at which its own work began. */
  #instructionsBefore = 0
  /** With `untilFailed` or a `plan`: the places of the checks that are still to run. */
  #untried: number[] = []
  /** [G51] What its generated traffic has sent and noticed; null until that begins. */
  /** [G87] Why the check can no longer pass; '' while it can. */
  #undecided = ''
  #generated: { sent: RequestOf<'dispatch' | 'send'>[]; notes: string[] } | null = null
  #broken = ''
  #hasCollected = false
  #output = ''
  /** An error of the grader itself while it served the judge. */
  #failure: unknown = null

  constructor(request: SessionRequest, deps: CheckDeps, listener: CheckListener) {
    this.#request = request
    this.#deps = deps
    this.#listener = listener
    this.#worlds = new FreshWorlds(request.run, deps)
    this.#otherWorlds = new OtherWorlds(request.run, deps)
    this.#crashes = new StartUpCrashes(request.run.lab, this.#worlds)
    this.#causes = new Causes(request, this.#worlds)
    this.#guard = request.callerLimit === undefined ? null : new CallerGuard(request.callerLimit)
    this.#search = new SearchInCheck(request, deps.searches, (reason) => (this.#undecided ||= reason))
    this.#yieldNow = yieldRegularly(deps.realNow)
  }

  async run(): Promise<Verdict> {
    const exit = await this.#deps.judge(
      judgeSpec(this.#request, this.#deps.shared !== undefined),
      (text) => this.#answer(text),
      (_stream, text) => {
        this.#output += text
      },
    )
    if (this.#failure !== null) throw this.#failure
    return computeVerdict(this.#results, this.#errorOf(exit))
  }

  dispose(): void {
    this.#worlds.dispose()
    this.#otherWorlds.dispose()
  }

  /** Whether only the outcomes matter, so that nobody reads how a check failed. */
  get #isBrief(): boolean {
    return this.#request.untilFailed === true || this.#request.plan !== undefined
  }

  async #answer(text: string): Promise<string> {
    await this.#yieldNow()
    const isInterrupted = (): boolean => this.#deps.isInterrupted?.() === true
    if (isInterrupted()) return JSON.stringify(answerWhenInterrupted(text))
    return JSON.stringify(
      await this.#serve(text).catch((error: unknown): Answer => {
        if (isInterrupted()) return answerWhenInterrupted(text)
        if (error instanceof CheckMistake) return { error: error.message }
        if (error instanceof WorldEnded) return { ended: error.message }
        this.#failure ??= error
        return { error: `the grader failed: ${String(error)}` }
      }),
    )
  }

  async #serve(text: string): Promise<Answer> {
    // What the checks observe after such a failure says nothing about the services.
    if (this.#failure !== null) throw this.#failure
    const request = readRequest(text)
    return this.#guard ? this.#guard.serve(request, () => this.#do(request)) : this.#do(request)
  }

  async #do(request: JudgeRequest): Promise<Answer> {
    switch (request.op) {
      case 'alive':
        return { isUndecided: this.#undecided !== '' }
      case 'ready':
        return {}
      case 'collected':
        return this.#collected(request.checks)
      case 'next':
        return { place: await this.#next() }
      case 'broken':
        this.#broken ||= request.message
        return {}
      case 'started':
        this.#begin(request)
        return { isBrief: this.#isBrief }
      case 'finished':
        await this.#finish(request)
        return {}
      case 'unseen_seed':
        return { seed: this.#request.unseenSeed }
      case 'open':
        return this.#open(request.seed)
      case 'experiment':
        return this.#experiment(request)
      case 'run_tests':
        return this.#runTests(request)
      case 'every_order':
      case 'random_faults':
        await this.#search.begin(request)
        return {}
      case 'next_world':
        return this.#nextWorld()
      case 'keep_world':
        this.#search.keep(request.name)
        return {}
      case 'show_world':
        this.#shown = this.#search.kept(request.name)
        return {}
      case 'test_rules':
        return this.#testRules(request)
      case 'image':
        return answerImageRequest(this.#request.run.files, request)
      case 'generate':
        this.#generated = { sent: [], notes: [] }
        return {
          isSteered: this.#deps.isSteered === true,
          shrinks: !this.#isBrief,
          takesNotes: this.#deps.routesOf !== undefined,
        }
      case 'limits':
        return { limits: findSourceLimits(this.#request.run.files, request.path) }
      case 'undecided':
        this.#undecided ||= request.reason
        return {}
      case 'note':
        this.#generated?.notes.push(request.text)
        return {}
      default:
        if (request.op === 'dispatch' || request.op === 'send') this.#generated?.sent.push(request)
        // The check looks at its own world again.
        this.#shown = null
        return this.#labApiFor(request).serve(request)
    }
  }

  async #collected(checks: Check[]): Promise<Answer> {
    this.#hasCollected = true
    const planned = checks.map((check) => {
      const { id, title, points, hidden, isGenerated } = check
      return { id, title, seed: this.#reportedSeed(check), points, hidden, ...(isGenerated && { isGenerated }) }
    })
    const { plan, first } = this.#request
    this.#untried = plan
      ? plan
          .map(({ id, seed }) => planned.findIndex((one) => one.id === id && one.seed === seed))
          .filter((place) => place >= 0)
      : orderUntilFailed(checks, first)
    this.#listener.collected?.(checks.length, planned)
    if (this.#deps.shared && checks.length > 0 && this.#broken === '')
      await this.#worlds.prepare(this.#deps.shared.seed)
    return {}
  }

  async #next(): Promise<number | null> {
    const hasFailed = this.#results.some(isFailure)
    if (this.#deps.shared) return this.#deps.shared.next()
    return hasFailed && this.#request.untilFailed ? null : (this.#untried.shift() ?? null)
  }

  #reportedSeed({ seed, unseen }: Pick<Check, 'seed' | 'unseen'>): number {
    return unseen ? (this.#request.unseenSeed ?? seed) : seed
  }

  #begin(check: Check): void {
    this.#check = check
    this.#instructionsBefore = this.#deps.instructions?.() ?? 0
    this.#labApi = null
    this.#world = null
    this.#notStarted = null
    this.#shown = null
    this.#opened = null
    this.#generated = null
    this.#undecided = ''
  }

  async #open(seed: number): Promise<Answer> {
    const { world, notStarted } = await this.#worlds.fresh(seed)
    if (!this.#generated) this.#instructionsBefore = this.#deps.instructions?.() ?? 0
    const labApi = new LabApi(world, this.#request.run.lab)
    this.#worlds.onEvent = (event) => labApi.onEvent(event)
    this.#labApi = labApi
    this.#world = world
    this.#opened = { labApi, world, at: world.now }
    this.#notStarted = notStarted
    return {
      now: world.now,
      problem: notStarted?.problem ?? '',
      log: notStarted?.log ?? [],
      steered: this.#deps.isSteered,
    }
  }

  /** Runs an experiment. The check continues in the experiment's world. */
  async #experiment({ seed, file, name, files }: RequestOf<'experiment'>): Promise<Answer> {
    const { run } = this.#request
    const worlds = name === '' ? this.#worlds : this.#otherWorlds.with(name, files)
    const { api, ...answer } = await runExperimentFile(file, run, async () => {
      const { world, notStarted } = await worlds.fresh(seed)
      if (notStarted)
        throw new CheckMistake(
          `${name === '' ? '' : `with the files of checks/${name}, `}${[notStarted.problem, ...notStarted.log].join('\n')}`,
        )
      this.#world = world
      return {
        world,
        hear: (listener) => {
          worlds.onEvent = listener
        },
      }
    })
    if (api) this.#labApi = api
    return answer
  }

  /**
   * [G17] Runs the learner's tests as a session of their own, with worlds in which files from the check replace the
   * learner's.
   */
  async #runTests({ seed, file, name, files }: RequestOf<'run_tests'>): Promise<Answer> {
    const { learnerTests: judge, createWorld, realNow } = this.#deps
    if (!judge) throw new CheckMistake('lab.run_tests() is for checks, not for your own tests')
    const {
      run: { files: own },
    } = this.#request
    if (!Object.keys(own).some((path) => path === file || path.startsWith(`${file}/`)))
      return { problem: `there is no ${file}`, passed: [], failed: [] }
    const key = JSON.stringify([seed, file, name])
    let known = this.#tests.get(key)
    if (!known) {
      const run = { ...this.#request.run, seed, files: { ...own, ...files } }
      const first = new FirstFailure()
      const verdict = await runChecks(
        { run, checks: {}, seeds: [seed], tests: file },
        { createWorld, realNow, judge },
        first,
      )
      known = { answer: toTestsAnswer(verdict), failed: first.test }
      this.#tests.set(key, known)
    }
    this.#shown = known.failed
    return { ...known.answer }
  }

  /** [G18] [G19] After the last world of a search, the check is back in its own. */
  async #nextWorld(): Promise<Answer> {
    const next = await this.#search.next()
    const { labApi, world } = (next === null || typeof next === 'string' ? this.#opened : next) ?? {
      labApi: null,
      world: null,
    }
    this.#labApi = labApi
    this.#world = world
    return {
      now: world?.now ?? 0,
      over: next === null,
      problem: typeof next === 'string' ? next : '',
      words: next === null || typeof next === 'string' ? '' : next.words,
    }
  }

  #testRules({ file, text }: RequestOf<'test_rules'>): Answer {
    const { files } = this.#request.run
    const { problems, results } = testRules(text === null ? files : { ...files, [file]: text }, file)
    const wrong = problems.map((one) => `${one.file}:${one.line}: ${one.message}. ${one.help}`)
    return {
      problem: wrong.join('\n'),
      failures: results
        .filter(({ failures }) => failures.length > 0)
        .map(({ name, failures }) => [name, failures.join('\n')]),
    }
  }

  #labApiFor({ op }: JudgeRequest): LabApi {
    if (!this.#labApi)
      throw new CheckMistake(`lab.${op}(): the lab only exists inside a check; use the fixture: def test_...(lab)`)
    return this.#labApi
  }

  async #finish({ op: _op, looked_at: lookedAt, unseen, ...result }: RequestOf<'finished'>): Promise<void> {
    const world = this.#world
    const shown = world && isFailure(result) ? (this.#shown ?? collectEvidence(world, { ...result, lookedAt })) : null
    const whole = {
      ...result,
      ...(this.#opened && decideOutcome(result, this.#opened.world.log.events, this.#request.isGraded === true)),
      ...(this.#undecided && result.outcome === 'passed' && leaveUndecided(this.#undecided)),
      events: (this.#shown ? null : this.#notStarted?.events) ?? shown?.events ?? [],
      ...(shown?.request === undefined ? {} : { request: shown.request }),
      at: shown?.at ?? world?.now ?? 0,
      hash: shown?.hash ?? world?.log.hash() ?? '',
      ...(this.#deps.instructions && { instructions: this.#deps.instructions() - this.#instructionsBefore }),
      ...(this.#deps.routesOf &&
        this.#generated && {
          notes: [
            ...this.#generated.notes,
            ...describeUnvisitedRoutes(this.#request.run.lab, this.#deps.routesOf, this.#generated.sent),
          ],
        }),
    }
    const isOwnWorld = this.#shown === null && world === this.#opened?.world && !this.#deps.isSteered
    await this.#search.close()
    const final = await this.#blameStartUp(whole, shown)
    // Other worlds may have files from the check, which are not the learner's to see. A steered one cannot be replayed.
    const cause = final.shown && isOwnWorld ? await this.#causes.of(final.result, final.shown.log) : undefined
    this.#check = null
    const reported = {
      ...final.result,
      ...(cause && { cause }),
      seed: this.#reportedSeed({ seed: whole.seed, unseen }),
    }
    this.#results.push(reported)
    this.#listener.result(reported)
    if (final.shown && !this.#request.plan) this.#listener.log(reported.id, reported.seed, final.shown.log)
  }

  /** [G21] If a service did not start, that is the result of the check, whatever the check itself has observed. */
  async #blameStartUp(
    result: CheckResult,
    shown: FailureEvidence | null,
  ): Promise<{ result: CheckResult; shown: FailureEvidence | null }> {
    const { seed, outcome } = result
    const failure = this.#notStarted?.failure
    if (failure && outcome === 'failed') return { result: { ...result, notStarted: failure }, shown }
    if (!this.#opened || this.#notStarted || this.#deps.isSteered || outcome === 'skipped') return { result, shown }
    const { world, at: openedAt } = this.#opened
    const crash = await this.#crashes.after(world, { seed, openedAt, hasFailed: isProvedFailure(result) })
    if (!crash) return { result, shown }
    const {
      notStarted: { problem, log, events, failure: notStarted },
      shown: { at, hash },
    } = crash
    const words = { message: problem.split('\n')[0]!, explanation: [problem, ...log].join('\n'), hint: '' }
    const { request: _request, ...rest } = result
    return { result: { ...rest, ...words, outcome: 'failed', events, at, hash, notStarted }, shown: crash.shown }
  }

  /** Why there is no verdict, or '' if there is one. */
  #errorOf({ code, detail }: { code: number; detail: string }): string {
    if (this.#broken !== '') return this.#broken
    if (this.#check !== null) return this.#lost(this.#check, detail || `it exited with code ${code}`)
    // Python also ends with 1 if it crashes before pytest has begun.
    if (this.#hasCollected && (code === 0 || code === TESTS_FAILED)) return ''
    if (code === NOTHING_COLLECTED) return this.#nothingCollected()
    const tail = this.#output.trimEnd().split('\n').slice(-OUTPUT_LINES).join('\n')
    return `pytest exited with code ${code}${detail ? ` (${detail})` : ''}${tail ? `:\n${tail}` : ''}`
  }

  #lost({ id, seed }: Check, why: string): string {
    return this.#request.tests === undefined
      ? `${id} (seed ${seed}) crashed the grader: ${why}`
      : `${id} did not finish: ${why}`
  }

  #nothingCollected(): string {
    const { tests } = this.#request
    if (tests !== undefined)
      return `there are no tests in ${tests}: pytest collects functions called test_... in files called test_*.py`
    if (this.#request.only) return `no check matches -k ${JSON.stringify(this.#request.only)}`
    const files = Object.keys(this.#request.checks)
    return files.length === 0
      ? 'there are no checks: write def test_...(lab) functions in checks/test_NAME.py'
      : `no checks were found in ${files.join(', ')}: pytest collects functions called test_... in files called test_*.py`
  }
}
