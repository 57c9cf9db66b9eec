import type { LessonStores } from '../../lab/index.ts'
import { isLowMemoryMode } from '../../lab/memory/stores/low-memory-mode.ts'
import { isQuiet, whenQuiet } from './when-idle.ts'

/** [Y31] How long (ms) a tool stays after its last use. */
export const UNUSED_MS = 120_000

/** A tool that takes much memory, and so runs only while it is in use. */
export interface OnDemand<Tool> {
  /** [Y30] Starts the tool unless it runs. Resolves to null if it has failed, or was ended before it had started. */
  use(): Promise<Tool | null>
  /** Whether its start is waiting for the sandbox, a lab or a check, which may take long. */
  isHeldUp(): boolean
  /** Frees the tool until its next use. */
  end(): void
  dispose(): void
}

/** Starts a tool, which `signal` ends. It calls `onLoaded` after its first result, which takes longest. */
type StartTool<Tool> = (signal: AbortSignal, onLoaded: () => void) => Promise<Tool>

/** A tool from its first use until it ends. */
interface Life<Tool> {
  tool: Promise<Tool | null>
  ending: AbortController
  phase: 'waiting' | 'starting' | 'started'
}

export function onDemand<Tool>(stores: LessonStores, start: StartTool<Tool>): OnDemand<Tool> {
  let current: Life<Tool> | null = null
  /** Whether the tool has yet to load for the first time, and whether it has given way to a check before. */
  let [isNew, hasYielded] = [true, false]
  let isDisposed = false
  let timer: ReturnType<typeof setTimeout> | undefined

  const end = () => {
    clearTimeout(timer)
    current?.ending.abort()
    current = null
  }
  const keep = () => {
    clearTimeout(timer)
    if (current?.phase === 'started') timer = setTimeout(end, UNUSED_MS)
  }
  const begin = () => {
    const { promise, resolve } = Promise.withResolvers<Tool | null>()
    const own: Life<Tool> = { tool: promise, ending: new AbortController(), phase: 'waiting' }
    const { signal } = own.ending
    const launch = async () => {
      own.phase = 'starting'
      resolve(await start(signal, () => void (isNew = false)).catch(() => null))
      own.phase = 'started'
      if (!signal.aborted) keep()
    }
    signal.addEventListener('abort', () => resolve(null))
    // [Y5] The first start may include a large download. Later ones must not leave a long check without completion.
    if (isNew || isLowMemoryMode())
      signal.addEventListener(
        'abort',
        whenQuiet(stores, () => void launch()),
      )
    else void launch()
    return own
  }
  const use = () => {
    // A request that was under way when the lab was left must not start the tool again.
    if (isDisposed) return Promise.resolve(null)
    current ??= begin()
    keep()
    return current.tool
  }

  const unsubscribe = stores.checks.subscribe(({ status }, before) => {
    if (status !== 'running' || before.status === 'running' || current === null || current.phase === 'waiting') return
    // [K30] A small device has no room for both.
    if (isLowMemoryMode()) end()
    // [Y5] Only once, so that frequent checks cannot keep the tool away.
    else if (isNew && !hasYielded) {
      hasYielded = true
      end()
      void use()
    }
  })
  // [K45] Nor has a device whose lab has to lend its interpreters.
  const unwatchLab = stores.run.subscribe(({ clock }, before) => {
    if (clock.isLent && !before.clock.isLent && current?.phase !== 'waiting') end()
  })
  return {
    use,
    isHeldUp: () => current?.phase === 'waiting' && !isQuiet(stores),
    end,
    dispose() {
      isDisposed = true
      unsubscribe()
      unwatchLab()
      end()
    },
  }
}
