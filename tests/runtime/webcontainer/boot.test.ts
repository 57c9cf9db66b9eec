import { afterEach, expect, it, vi } from 'vitest'
import type { RuntimeUnavailable } from '../../../src/contract/runtime-unavailable.ts'
import type { ContainerApi } from '../../../src/runtime/webcontainer/api.ts'
import type { Environment } from '../../../src/runtime/webcontainer/environment.ts'
import { createWebContainerRuntime } from '../../../src/runtime/webcontainer/index.ts'
import { createDouble } from './double.ts'
import { isolated } from './in-double.ts'

afterEach(() => vi.useRealTimers())

/** Returns why a start fails, and asserts that it has downloaded nothing. */
async function earlyFailure(api: ContainerApi, environment: Partial<Environment>): Promise<RuntimeUnavailable> {
  const hostFiles = vi.fn(async () => ({}))
  const runtime = createWebContainerRuntime({
    api,
    environment: { ...isolated, ...environment },
    project: {},
    hostFiles,
  })
  const failure: unknown = await runtime.warm().catch((error: unknown) => error)
  expect(hostFiles).not.toHaveBeenCalled()
  return failure as RuntimeUnavailable
}

it('[W9] a service that is out of reach fails before the download', async () => {
  const { reason } = await earlyFailure(createDouble().api, { reach: () => Promise.reject(new Error('offline')) })
  expect(reason).toBe('unreachable')
})

it.each([
  ['a published site without a key', false, false, /^This site has no WebContainer API key.*licence/],
  ['a published site with a key', false, true, /API key is enabled and lists this site.*licence/],
  ['localhost', true, false, /^Your browser may.*third-party/],
])('[W9] a boot that never ends names the likely cause for %s', async (_, isLocalhost, hasApiKey, help) => {
  vi.useFakeTimers()
  const silent: ContainerApi = { ...createDouble().api, WebContainer: { boot: () => new Promise(() => {}) } }
  const failing = earlyFailure(silent, { isLocalhost, hasApiKey })
  await vi.advanceTimersByTimeAsync(60_000)
  expect(await failing).toMatchObject({ reason: 'refused', help: expect.stringMatching(help) })
})

it('[W9] a browser that blocks the frame is told so, and the container is removed', { timeout: 60_000 }, async () => {
  const { api } = createDouble()
  const { reason, help } = await earlyFailure(api, { visit: async () => null })
  expect([reason, help]).toEqual(['blocked', expect.stringContaining('third-party cookies')])
  ;(await api.WebContainer.boot()).teardown()
})
