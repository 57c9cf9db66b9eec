import type { LessonStores } from '../../lab/index.ts'
import { whenQuiet } from './when-idle.ts'

/**
 * [K30] Stops Pyright whenever a check begins, because a small device has no room for both. It starts again when the
 * learner presses a key in the editor, or changes or opens a file. Returns a function that ends this.
 */
export function pauseForChecks(stores: LessonStores, { pause, resume }: { pause(): void; resume(): void }): () => void {
  let stopWaiting = (): void => {}
  const unsubscribe = stores.checks.subscribe(({ status }, before) => {
    if (status !== 'running' || before.status === 'running') return
    stopWaiting()
    pause()
    stopWaiting = whenBackInCode(stores, () => {
      stopWaiting()
      stopWaiting = whenQuiet(stores, resume)
    })
  })
  return () => {
    unsubscribe()
    stopWaiting()
  }
}

function whenBackInCode({ workspace }: LessonStores, action: () => void): () => void {
  const onKey = ({ target }: KeyboardEvent): void => {
    if (target instanceof Element && target.closest('.monaco-editor')) action()
  }
  addEventListener('keydown', onKey, true)
  const unsubscribe = workspace.subscribe((now, before) => {
    if (now.files !== before.files || now.active !== before.active) action()
  })
  return () => {
    removeEventListener('keydown', onKey, true)
    unsubscribe()
  }
}
