import type { RunState } from '../../../stores/index.ts'
import { heldBackText } from '../held-back-text.ts'
import type { Tell } from './undo.ts'

/** Applies the edits to the running lab at once, and reports their effect. */
export async function apply(run: () => RunState, say: (words: string) => void): Promise<void> {
  const restarted = await run().applyEdits()
  const { held, stale } = run()
  const parts = [
    restarted.length > 0 && `Restarting ${restarted.join(', ')}.`,
    held.length > 0 && `${heldBackText(held)}.`,
    stale && 'The new setup takes effect when you run the lab again.',
  ].filter((part) => part !== false)
  say(`Saved. ${parts.length === 0 ? 'The lab is running your latest code.' : parts.join(' ')}`)
}

/** Starts the lab from the beginning. If that replaced a run with requests or faults, it can be brought back. */
export async function runAgain(run: () => RunState, tell: Tell): Promise<void> {
  const { replaced: before } = run()
  await run().start()
  const { replaced, status } = run()
  if (replaced === before || replaced === null || status === 'failed') return
  tell('The lab has started again from the beginning.', {
    title: 'Undo',
    run: () => {
      if (run().replaced === replaced) void run().bringBack()
    },
  })
}
