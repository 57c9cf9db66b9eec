/** What the driver changes in a page, for the mishaps that Playwright cannot cause. */
interface Hooks {
  /** How many days the computer's clock is ahead. */
  days: number
  /** Whether the sandbox's files may load. Most steps do not need them, and starting Python takes seconds. */
  hasSandbox: boolean
  admitSandbox(): void
  /** Playwright keeps every tab visible and focused. */
  setHidden(isHidden: boolean): void
  /** `isTold`: the page gets a `close` event, which Safari does not always send. */
  dropConnections(isTold: boolean): void
  /** Waits for the work that is under way now. Resolves to whether the storage or the network was in use. */
  finishWork(): Promise<boolean>
}

declare global {
  var hooks: Hooks
}

/** Runs in the page, before its scripts. */
export function installHooks(): void {
  if (window !== top) return
  /** Covers the delays before a save, and before React shows a part that has loaded. */
  const SHORT_MS = 300
  const { fetch: realFetch, setTimeout: realTimeout, clearTimeout: realClear, Date: RealDate } = window
  const sandbox = Promise.withResolvers<void>()
  const connections = new Set<IDBDatabase>()
  const timers = new Map<unknown, () => void>()
  const [pendingTimers, pendingWork] = [new Set<Promise<unknown>>(), new Set<Promise<unknown>>()]
  let begunWork = 0
  let isHidden = false

  function track(pending: Set<Promise<unknown>>, promise: Promise<unknown>): void {
    const end = () => pending.delete(promise)
    pending.add(promise)
    if (pending === pendingWork) begunWork++
    promise.then(end, end)
  }
  const idle = (): Promise<unknown> =>
    new Promise((resolve) => {
      requestIdleCallback(resolve, { timeout: 1000 })
    })
  const firstOf = (target: EventTarget, ...types: string[]): Promise<unknown> =>
    new Promise((resolve) => {
      for (const type of types) target.addEventListener(type, resolve)
    })

  function shiftClock(): void {
    const now = () => RealDate.now() + hooks.days * 86_400_000
    window.Date = new Proxy(RealDate, {
      construct: (Real, given, target) => Reflect.construct(Real, given.length === 0 ? [now()] : given, target),
      get: (Real, key) => (key === 'now' ? now : Reflect.get(Real, key)),
    })
  }

  function watchTimers(): void {
    function set(work: (...given: unknown[]) => void, ms = 0, ...given: unknown[]) {
      if (ms > SHORT_MS) return realTimeout(work, ms, ...given)
      const { promise, resolve } = Promise.withResolvers<void>()
      const id = realTimeout(() => (clear(id), work(...given)), ms)
      timers.set(id, resolve)
      track(pendingTimers, promise)
      return id
    }
    function clear(id: Parameters<typeof realClear>[0]): void {
      timers.get(id)?.()
      timers.delete(id)
      realClear(id)
    }
    Object.assign(window, { setTimeout: set, clearTimeout: clear })
  }

  function watchNetwork(): void {
    window.fetch = (input, init) => {
      const address = input instanceof Request ? input.url : String(input)
      if (/sandbox\/(?!manifest\.json)/.test(address)) return sandbox.promise.then(() => realFetch(input, init))
      // No step needs Pyright, whose files are large.
      if (/editor\/(?!manifest\.json)/.test(address)) return new Promise(() => {})
      const response = realFetch(input, init)
      track(pendingWork, response)
      // A promise of its own, so that a rejection that the page ignores still counts as unhandled.
      return response.then((one) => one)
    }
  }

  function watchDatabases(): void {
    // oxlint-disable-next-line typescript/unbound-method -- Both are called with their objects below.
    const [{ open }, { transaction }] = [IDBFactory.prototype, IDBDatabase.prototype]
    IDBFactory.prototype.open = function (...given) {
      const request = open.apply(this, given)
      request.addEventListener('success', () => connections.add(request.result))
      track(pendingWork, firstOf(request, 'success', 'error', 'blocked'))
      return request
    }
    IDBDatabase.prototype.transaction = function (...given) {
      const begun = transaction.apply(this, given)
      track(pendingWork, firstOf(begun, 'complete', 'abort'))
      return begun
    }
  }

  window.hooks = {
    days: 0,
    hasSandbox: false,
    admitSandbox() {
      hooks.hasSandbox = true
      sandbox.resolve()
    },
    setHidden(isNow) {
      if (isNow === isHidden) return
      isHidden = isNow
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))
      dispatchEvent(new Event(isHidden ? 'blur' : 'focus'))
    },
    dropConnections(isTold) {
      for (const connection of connections) {
        connection.close()
        if (isTold) connection.dispatchEvent(new Event('close'))
      }
      connections.clear()
    },
    async finishWork() {
      const before = pendingWork.size === 0 ? begunWork : NaN
      await idle()
      if (pendingWork.size + pendingTimers.size > 0)
        await Promise.allSettled([...pendingWork, ...pendingTimers]).then(idle)
      return before !== begunWork
    },
  }
  Object.defineProperties(document, {
    hidden: { get: () => isHidden },
    visibilityState: { get: () => (isHidden ? 'hidden' : 'visible') },
  })
  for (const install of [shiftClock, watchTimers, watchNetwork, watchDatabases]) install()
  // The name outlasts a reload, after which a sitting's candidate waits for its lab again.
  if (window.name === location.hash && window.name !== '') hooks.admitSandbox()
}
