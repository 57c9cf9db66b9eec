import type { LabEvent } from '../../../contract/events.ts'
import type { Cause, CheckRequest, CheckResult } from '../../../contract/grade.ts'
import type { Lab } from '../../../contract/lab.ts'
import type { FreshWorlds } from '../fresh-worlds.ts'
import { failedCall, wrongHost, wrongPort } from './calls.ts'
import { missingCommit } from './commits.ts'
import { blockedLoop, endlessLoop, forgottenAwait } from './event-loop.ts'
import { exception } from './exceptions.ts'
import { earlierLines, response } from './lines-run.ts'
import { lostMessages } from './messages.ts'
import { rejectionOf } from './rejections.ts'
import { replay } from './replay.ts'
import { Scene, type Found } from './scene.ts'
import { Sources } from './sources.ts'

const FINDINGS = 3

/** [G39] Finds out what the lab knows about the failed checks of one session. */
export class Causes {
  readonly #lab: Lab
  readonly #worlds: FreshWorlds
  readonly #sources: Sources | undefined

  constructor({ run, explain }: CheckRequest, worlds: FreshWorlds) {
    this.#lab = run.lab
    this.#worlds = worlds
    this.#sources = explain && new Sources(run, explain.starter)
  }

  /** Call it once the result has been taken from the check's world, because the world changes. */
  async of(result: CheckResult, log: readonly LabEvent[]): Promise<Cause | undefined> {
    const sources = this.#sources
    if (!sources || result.outcome !== 'failed') return undefined
    let scene = new Scene(sources, { log, observations: [] }, result)
    const isReplayable = !result.notStarted && !endlessLoop(scene)
    // The starter's failures are what the lesson's hints are written for.
    if (isReplayable && sources.isEdited) {
      const replayed = await replay(this.#worlds, result, log)
      if (replayed) scene = new Scene(sources, replayed, result)
    }
    const all = result.notStarted ? this.#atStart(scene, result) : this.#findings(scene)
    const mistake = sources.isEdited ? all[0]?.mistake : undefined
    const findings = result.hidden && !result.notStarted ? [] : all.map(({ mistake: _, ...finding }) => finding)
    return findings.length > 0 || mistake ? { findings, ...(mistake && { mistake }) } : undefined
  }

  #findings(scene: Scene): Found[] {
    const rejection = scene.call && rejectionOf(scene, scene.call)
    // A cause comes before what follows from it: a wrong address raises an exception, too.
    const known = [
      endlessLoop(scene),
      forgottenAwait(scene),
      wrongPort(scene, this.#lab),
      wrongHost(scene, this.#lab),
      rejection,
      ...this.#errors(scene),
      missingCommit(scene),
      lostMessages(scene),
      blockedLoop(scene),
    ].filter((one) => one !== undefined)
    const mistake = known.find((one) => one.mistake)
    if (mistake) return [mistake]
    const lines = [rejection && !scene.isStatusWanted ? undefined : response(scene), earlierLines(scene)].filter(
      (one) => one !== undefined,
    )
    return [...known, ...lines].slice(0, FINDINGS)
  }

  #errors(scene: Scene): (Found | undefined)[] {
    const [call, raised] = [failedCall(scene), exception(scene)]
    if (call?.mistake) return [call]
    // An exception often follows from an error response that nobody has looked at.
    if (call && raised?.mistake) return [{ ...raised, text: `${raised.text} ${call.text}` }]
    return [raised, call]
  }

  /** The message names the error. It lacks the line's text, and the place of an error that the server has caught. */
  #atStart(scene: Scene, { notStarted }: CheckResult): Found[] {
    const known = endlessLoop(scene) ?? wrongPort(scene, this.#lab) ?? wrongHost(scene, this.#lab)
    const one = known ?? (notStarted?.file === undefined ? exception(scene) : undefined)
    return one ? [one] : []
  }
}
