import { lazy, type ComponentType } from 'react'
import { persistentToast } from '../design/Toast.tsx'

/**
 * [U18] Like `lazy`, for a part that loads unasked: if the connection drops first, the page carries on without it.
 * `loss` says what the learner will miss, if they would notice.
 */
export function lazyOptional<Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  loss?: string,
): ComponentType<Props> {
  return lazy(() =>
    load().catch(() => {
      if (loss) persistentToast(`${loss} Check your connection, and reload the page.`)
      return { default: () => null }
    }),
  )
}
