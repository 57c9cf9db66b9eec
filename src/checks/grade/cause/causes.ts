import type { LabEvent } from '../../../contract/events.ts'
import type { Cause, CheckRequest, CheckResult } from '../../../contract/grade.ts'
import type { Lab } from '../../../contract/lab.ts'
import type { FreshWorlds } from '../fresh-worlds.ts'
import { diagnoseFailedCall, diagnoseWrongHost, diagnoseWrongPort } from './failed-calls.ts'
import { diagnoseMissingCommit } from './missing-commits.ts'
import { diagnoseBlockedLoop, diagnoseEndlessLoop, diagnoseMissingAwait } from './event-loop.ts'
import { diagnoseException } from './exceptions.ts'
import { diagnoseLibraryException, diagnoseLoggingError, diagnosePlatformError } from './library-exceptions.ts'
import { diagnoseEarlierLines, diagnoseResponse } from './lines-run.ts'
import { diagnoseLostMessages } from './lost-messages.ts'
import { diagnoseRejection } from './rejections.ts'
import { replay, replayStart, type ObservedReplay } from './replay.ts'
import { FailureContext, type CauseFinding } from './failure-context.ts'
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
    const all = result.notStarted ? await this.#atStart(scene, result) : this.#findings(scene)
    const mistake = sources.isEdited ? all[0]?.mistake : undefined
    const findings = result.hidden && !result.notStarted ? [] : all.map(({ mistake: _, ...finding }) => finding)
    return findings.length > 0 || mistake ? { findings, ...(mistake && { mistake }) } : undefined
  }

  #findings(scene: FailureContext): CauseFinding[] {
    const rejection = scene.call && diagnoseRejection(scene, scene.call)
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
    const mistake = known.find((one) => one.mistake)
    if (mistake) return [mistake]
    // A call's error response says less than the exception for which the other service sent it.
    if (raised?.isIntended) known.splice(call && known.at(-1) === call ? -1 : known.length, 0, raised.finding)
    const isExplained = rejection && !scene.isStatusWanted
    const lines = isExplained
      ? []
      : [diagnoseResponse(scene), diagnoseEarlierLines(scene)].filter((one) => one !== undefined)
    return [...known, ...lines].slice(0, FINDINGS)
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
