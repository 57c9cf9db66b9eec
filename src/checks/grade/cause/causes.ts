import type { LabEvent } from '../../../contract/events.ts'
import type { Cause, CheckRequest, CheckResult } from '../../../contract/grade.ts'
import type { Lab } from '../../../contract/lab.ts'
import type { FreshWorlds } from '../fresh-worlds.ts'
import { diagnoseFailedCall, diagnoseWrongHost, diagnoseWrongPort } from './failed-calls.ts'
import { diagnoseMissingCommit } from './missing-commits.ts'
import { diagnoseBlockedLoop, diagnoseEndlessLoop, diagnoseMissingAwait } from './event-loop.ts'
import { diagnoseException } from './exceptions.ts'
import { diagnoseLibraryException, diagnoseLoggingError, diagnosePlatformError } from './library-exceptions.ts'
import { diagnoseResponse } from './responses.ts'
import { findLastKills, locateCrash } from './crashes.ts'
import { findDamage } from './damage.ts'
import { diagnoseLostMessages } from './lost-messages.ts'
import { diagnoseRejection } from './rejections.ts'
import { replay, replayStart, type ObservedReplay } from './replay.ts'
import { createFinding, FailureContext, type CauseFinding } from './failure-context.ts'
import { Sources } from './learner-sources.ts'
import { findNonListeningProcess, diagnoseStuckStart } from './stuck-start-up.ts'

const FINDINGS = 3

/** [G39] Finds out what the lab knows about the failed checks of one session. */
export class Causes {
  readonly #lab: Lab
  readonly #worlds: FreshWorlds
  readonly #sources: Sources | undefined
  /** A lab that does not start fails every check in the same way. By seed. */
  readonly #starts = new Map<number, ObservedReplay | null>()

  constructor({ run, explain }: CheckRequest, worlds: FreshWorlds) {
    this.#lab = run.lab
    this.#worlds = worlds
    this.#sources = explain && new Sources(run, explain.starter)
  }

  /** Call it once the result has been taken from the check's world, because the world changes. */
  async of(result: CheckResult, log: readonly LabEvent[]): Promise<Cause | undefined> {
    const sources = this.#sources
    if (!sources || result.outcome !== 'failed') return undefined
    let scene = new FailureContext(sources, { log, observations: [] }, result)
    const isReplayable = !result.notStarted && !diagnoseEndlessLoop(scene)
    // The starter's failures are what the lesson's hints are written for.
    if (isReplayable && sources.isEdited) {
      const replayed = await replay(this.#worlds, result, log)
      if (replayed) scene = new FailureContext(sources, replayed, result)
    }
    const { all, ...where } = result.notStarted
      ? { all: await this.#atStart(scene, result) }
      : await this.#explain(scene, result, log)
    const mistake = sources.isEdited ? all[0]?.mistake : undefined
    if (result.hidden && !result.notStarted) return mistake ? { findings: [], mistake } : undefined
    const cause = {
      findings: all.map(({ text, code, variables }) => ({ text, code, variables })),
      ...(mistake && { mistake }),
      ...where,
    }
    return all.length > 0 || 'debug' in where ? cause : undefined
  }

  async #explain(
    scene: FailureContext,
    result: CheckResult,
    log: readonly LabEvent[],
  ): Promise<{ all: CauseFinding[] } & Pick<Cause, 'crash' | 'debug'>> {
    const rejection = scene.call && !scene.isStatusExpected ? diagnoseRejection(scene, scene.call) : undefined
    const known = this.#diagnose(scene, rejection)
    const mistake = known.find((one) => one.mistake)
    if (mistake) return { all: [mistake], ...(mistake.debug && { debug: mistake.debug }) }
    const crash = result.hidden ? undefined : await this.#locateCrash(scene, result, log)
    if (crash) {
      const { seq, text, after, before, debug } = crash
      const lines = [...(after ? [after.line] : []), before].flatMap((line) => scene.sources.statement(line))
      return {
        all: [...known.slice(0, FINDINGS - 1), createFinding(`${text}.`, lines)],
        crash: { seq, text },
        debug: known[0]?.debug ?? debug,
      }
    }
    const noticed = scene.call ?? scene.calls.find(({ outcome }) => outcome && outcome.seq === result.events[0])
    const damage = noticed && !rejection ? findDamage(scene, noticed) : undefined
    const debug = known[0]?.debug ?? damage
    const response = damage || (rejection && !scene.isStatusWanted) ? undefined : diagnoseResponse(scene)
    return { all: [...known, ...(response ? [response] : [])].slice(0, FINDINGS), ...(debug && { debug }) }
  }

  /** [G60] An error response that came before the crash is not its doing. */
  async #locateCrash({ sources }: FailureContext, result: CheckResult, log: readonly LabEvent[]) {
    const kills = findLastKills(log, sources)
    const outcome = result.request === undefined ? undefined : log[result.events[0]!]
    const isError = outcome?.kind === 'http.response' && outcome.status >= 400
    if (kills.length === 0 || (isError && outcome.seq < kills[0]!.seq)) return undefined
    return locateCrash((await this.#worlds.fresh(result.seed)).world, log, kills, sources)
  }

  #diagnose(scene: FailureContext, rejection: CauseFinding | undefined): CauseFinding[] {
    const [call, raised] = [diagnoseFailedCall(scene), diagnoseException(scene)]
    const thrown = raised?.isIntended ? undefined : raised?.finding
    // A cause comes before what follows from it: a wrong address raises an exception, too.
    const known = [
      diagnoseEndlessLoop(scene),
      diagnoseMissingAwait(scene),
      diagnoseWrongPort(scene, this.#lab),
      diagnoseWrongHost(scene, this.#lab),
      rejection,
      diagnoseLibraryException(scene),
      ...this.#errors(thrown, call),
      diagnoseLoggingError(scene),
      diagnosePlatformError(scene),
      diagnoseMissingCommit(scene),
      diagnoseLostMessages(scene),
      diagnoseBlockedLoop(scene),
    ].filter((one) => one !== undefined)
    // A call's error response says less than the exception for which the other service sent it.
    if (raised?.isIntended) known.splice(call && known.at(-1) === call ? -1 : known.length, 0, raised.finding)
    return known
  }

  #errors(raised: CauseFinding | undefined, call: CauseFinding | undefined): (CauseFinding | undefined)[] {
    if (call?.mistake) return [call]
    // An exception often follows from an error response that nobody has looked at.
    if (call && raised?.mistake) return [{ ...raised, text: `${raised.text.replace(/\.?$/, '.')} ${call.text}` }]
    return [raised, call]
  }

  /** The message names the error. It lacks the line's text, and the place of an error that the server has caught. */
  async #atStart(scene: FailureContext, result: CheckResult): Promise<CauseFinding[]> {
    const known =
      diagnoseEndlessLoop(scene) ?? diagnoseWrongPort(scene, this.#lab) ?? diagnoseWrongHost(scene, this.#lab)
    const raised = result.notStarted?.file === undefined ? diagnoseException(scene)?.finding : undefined
    const one = known ?? raised ?? (await this.#waiting(scene, result))
    return one ? [one] : []
  }

  async #waiting(scene: FailureContext, result: CheckResult): Promise<CauseFinding | undefined> {
    const { seed, notStarted } = result
    if (!notStarted || !scene.sources.isEdited || !findNonListeningProcess(scene, notStarted.service)) return undefined
    if (!this.#starts.has(seed)) this.#starts.set(seed, await replayStart(this.#worlds, seed))
    const start = this.#starts.get(seed)
    return start ? diagnoseStuckStart(new FailureContext(scene.sources, start, result), notStarted.service) : undefined
  }
}
