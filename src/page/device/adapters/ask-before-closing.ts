import type { StoreApi } from 'zustand/vanilla'
import { isStorageSealed } from '../../shared/stores/storage/storage.ts'
import type { ProgressStore } from '../../shared/stores/progress/progress.ts'

let isSignedOut = false

/** Once its learner has signed out in another tab, the next person must not be able to keep this page open. */
export const closeUnasked = (): void => void (isSignedOut = true)

const ask = (event: Event): void => void (isSignedOut || isStorageSealed() || event.preventDefault())

/**
 * [U94] Has the browser ask before it closes or reloads a tab that has the only copy of some work. The listener is
 * there only meanwhile, because Firefox does not cache a page that has one.
 */
export function askBeforeClosing(progress: ProgressStore, ...waiting: StoreApi<boolean>[]): void {
  const follow = (): void => {
    if (progress.getState().isWaiting || waiting.some((one) => one.getState())) addEventListener('beforeunload', ask)
    else removeEventListener('beforeunload', ask)
  }
  for (const store of [progress, ...waiting]) store.subscribe(follow)
}
