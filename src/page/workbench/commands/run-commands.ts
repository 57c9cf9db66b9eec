import type { LessonStores, RunState } from '../../lab/index.ts'
import { heldBackText } from '../held-back-text.ts'
import { whenUp } from '../wait-for-service.ts'
import type { ShowToast } from '../../shared/command.ts'

/** Applies the edits to the running lab at once, and reports their effect. `say` returns a way to correct its words. */
export async function applyEditsNow(
  run: LessonStores['run'],
  say: (words: string) => (later: string) => void,
): Promise<void> {
  const restarted = await run.getState().applyEdits()
  const { held, stale } = run.getState()
  const words = (verb: string) => {
    const parts = [
      restarted.length > 0 && `${verb} ${restarted.join(', ')}.`,
      held.length > 0 && `${heldBackText(held)}.`,
      stale && 'The new configuration takes effect when you run the lab again.',
    ].filter((part) => part !== false)
    return `Saved. ${parts.length === 0 ? 'The lab is running your latest code.' : parts.join(' ')}`
  }
  const correct = say(words('Restarting'))
  const areUp = await Promise.all(restarted.map((name) => new Promise((settle) => whenUp({ run }, name, settle))))
  correct(areUp.every(Boolean) ? words('Restarted') : 'Saved.')
}

/** Starts the lab from the beginning. If that replaced a run with requests or faults, it can be brought back. */
export async function runAgain(run: () => RunState, tell: ShowToast): Promise<void> {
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
