import { Suspense, useState, type ComponentType } from 'react'
import { Skeleton } from '../../design/index.ts'
import { renewableLazy } from '../../design/renewable-lazy.tsx'

interface LaterPanel<Props> {
  Panel: ComponentType<Props>
  /** Loads the panel ahead, so that it also works offline. */
  preload(): void
}

/**
 * A panel whose code loads when it is first shown, or when it is preloaded. Preloaded code is shown at once: React
 * would first show the fallback of a lazy component, and keep it for 300 ms.
 */
export function lazyPanel<Props extends object = object>(
  label: string,
  load: () => Promise<ComponentType<Props>>,
): LaterPanel<Props> {
  let ready: ComponentType<Props> | null = null
  const fetch = async (): Promise<ComponentType<Props>> => (ready = await load())
  const Loaded: ComponentType<Props> = renewableLazy(async () => ({ default: await fetch() }))
  return {
    Panel: function Later(props) {
      // It stays the same component while it is shown, so that it keeps its state.
      const [Shown] = useState(() => ready ?? Loaded)
      // A panel whose code has loaded may still wait for its store, which must not hide the rest of the page.
      return (
        <Suspense fallback={<Skeleton label={label} />}>
          <Shown {...props} />
        </Suspense>
      )
    },
    preload: () => void fetch().catch(() => {}),
  }
}
