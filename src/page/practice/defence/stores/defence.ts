import { createStore, type StoreApi } from 'zustand/vanilla'
import { scoreOf, type Answer, type Challenge } from '../../../../contract/defence.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { Ownership } from '../../../shared/stores/storage/ownership.ts'
import type { DefenceResult } from '../../../shared/stores/ports.ts'
import type { DefenceLab } from './lab.ts'
import type { KeptDefence, SavedDefence } from './saved-defence.ts'

/**
 * `refused`: the browser's storage is full or blocked. `elsewhere`: another tab has the defence. `outdated`: another tab
 * has ended it, or has begun one on other files.
 */
type Keeping = 'kept' | 'refused' | 'elsewhere' | 'outdated'

export const isInOtherTab = (keeping: Keeping): boolean => keeping === 'elsewhere' || keeping === 'outdated'

export interface DefenceState extends SavedDefence {
  /** How many challenges there are. Until all are drawn, how many there should be. */
  total: number
  keeping: Keeping
  /** Why the lab could not draw the next challenge, or mark the last answer; '' if it could. */
  problems: { drawing: string; marking: string }
  /** Draws and marks whatever is missing, unless another tab has the defence. Also tries again after a problem. */
  work(this: void): void
  /** Leads from the introduction or a mark to the next challenge, or to the end. */
  goOn(this: void): void
  predict(this: void, prediction: number): void
  keepDraft(this: void, draft: Answer): void
  answer(this: void, answer: Answer): void
  /** Ends the defence. What has no mark earns nothing. */
  giveUp(this: void): void
  /** Takes the defence over from another tab. */
  takeOver(this: void): void
  /** Stops the work and leaves the defence to other tabs, for example because the learner leaves. */
  pause(this: void): void
}

export type DefenceStore = StoreApi<DefenceState>

interface Inputs {
  lab: Pick<DefenceLab, 'draw' | 'mark'>
  count: number
  first: SavedDefence
  kept: KeptDefence
  createOwnership(onChange: (isOwner: boolean) => void): Ownership
  now(): number
  onPractised(id: string): void
  /** Without challenges if the code is too short. After a reload it may be called again, with the same result. */
  onEnd(result: DefenceResult): Promise<void>
}

/** [DF11] [DF15] An unsupervised defence. Each step is stored before it has any effect. */
export function createDefence(inputs: Inputs): DefenceStore {
  const { lab, count, first, kept, createOwnership, now, onPractised, onEnd } = inputs
  let ownership: Ownership | undefined
  let saved = first
  let stopping = new AbortController()
  const busy = new Set<keyof DefenceState['problems']>()
  let recording: Promise<void> | undefined
  const totalOf = ({ isDrawn, challenges }: SavedDefence): number => (isDrawn ? challenges.length : count)

  const isHere = (): boolean => !isInOtherTab(store.getState().keeping)

  function stop(): void {
    stopping.abort()
    stopping = new AbortController()
    busy.clear()
  }

  /** [DF31] Goes on from whatever other tabs have stored. */
  function catchUp(): void {
    stop()
    if (store.getState().keeping === 'outdated') return
    const stored = kept.hasChanged() ? kept.read() : saved
    if (stored === undefined || JSON.stringify(stored.edits) !== JSON.stringify(saved.edits))
      return store.setState({ keeping: 'outdated' })
    saved = stored
    recording = undefined
    const unset = { prediction: undefined, draft: undefined, ended: undefined }
    store.setState({ ...unset, ...saved, total: totalOf(saved), keeping: 'kept' })
    store.getState().work()
  }

  function giveWay(): void {
    stop()
    if (isHere()) store.setState({ keeping: 'elsewhere' })
  }

  function save(change: Partial<SavedDefence>): boolean {
    if (!isHere()) return false
    // This tab may have been frozen, and not have heard of the other yet.
    if (kept.hasChanged()) {
      catchUp()
      return false
    }
    const next = { ...saved, ...change }
    const total = totalOf(next)
    if (next.marks.length === total) next.ended ??= now()
    // Nothing has been shown before the first challenge, and nothing is left to lose after the last.
    const hasBegun = next.at >= 0 && next.challenges.length > 0
    const isOver = next.at >= total && saved.ended !== undefined
    const keeping = !hasBegun || isOver || kept.keep(next) ? 'kept' : 'refused'
    saved = next
    store.setState({ ...saved, total, keeping })
    record()
    return true
  }

  function record(): void {
    const { ended, marks, at } = saved
    if (ended === undefined) return
    recording ??= onEnd({ at: ended, score: scoreOf(marks), challenges: totalOf(saved) })
    if (at >= totalOf(saved)) void recording.then(finish)
  }

  function finish(): void {
    kept.clear()
    store.getState().pause()
  }

  const isNew = ({ id }: Challenge): boolean => !saved.challenges.some((one) => one.id === id)

  async function draw(signal: AbortSignal): Promise<void> {
    const drawn: Challenge[] = []
    for await (const challenge of lab.draw({ seed: saved.seed, practised: saved.practised, count }, signal)) {
      if (signal.aborted) return
      // An earlier release may have drawn the stored challenges in another order.
      const next = drawn.push(challenge) > saved.challenges.length && drawn.findLast(isNew)
      if (next) save({ challenges: [...saved.challenges, next] })
      if (drawn.length === count) break
    }
    if (!signal.aborted) save({ isDrawn: true })
  }

  async function mark(signal: AbortSignal): Promise<void> {
    const { challenges, answers, marks } = saved
    const given = await lab.mark(challenges[marks.length]!, answers[marks.length]!)
    if (!signal.aborted) save({ marks: [...marks, given] })
  }

  function start(task: keyof DefenceState['problems'], run: (signal: AbortSignal) => Promise<void>): void {
    if (busy.has(task)) return
    const { signal } = stopping
    const tell = (problem: string) => store.setState(({ problems }) => ({ problems: { ...problems, [task]: problem } }))
    busy.add(task)
    tell('')
    void run(signal)
      .catch((error: unknown) => signal.aborted || tell(getErrorMessage(error) || String(error)))
      .finally(() => signal.aborted || busy.delete(task))
  }

  const isAsking = (): boolean => saved.at === saved.answers.length && saved.at < saved.challenges.length

  const store: DefenceStore = createStore<DefenceState>((_set, get) => ({
    ...first,
    total: totalOf(first),
    keeping: 'kept',
    problems: { drawing: '', marking: '' },
    work() {
      if (ownership === undefined) {
        ownership = createOwnership((isOwner) => (isOwner ? catchUp() : giveWay()))
        ownership.claim()
        if (ownership.isOwner && !isHere()) return catchUp()
      }
      if (!isHere()) return
      if (saved.ended !== undefined) return record()
      if (!saved.isDrawn) start('drawing', draw)
      if (saved.answers.length > saved.marks.length) start('marking', mark)
    },
    goOn() {
      if (saved.at < saved.marks.length) save({ at: saved.at + 1, prediction: undefined, draft: undefined })
    },
    predict(prediction) {
      if (isAsking() && saved.prediction === undefined) save({ prediction })
    },
    keepDraft(draft) {
      if (isAsking()) save({ draft })
    },
    answer(answer) {
      if (!isAsking() || !save({ answers: [...saved.answers, answer] })) return
      onPractised(saved.challenges[saved.at]!.id)
      get().work()
    },
    giveUp() {
      stop()
      save({ at: totalOf(saved), ended: saved.ended ?? now() })
    },
    takeOver: () => ownership?.take(),
    pause() {
      stop()
      ownership?.release()
      ownership = undefined
    },
  }))
  return store
}
