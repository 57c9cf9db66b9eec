import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { chosenRuntime } from '../../../src/page/lab/adapters/chosen-runtime.ts'
import type { Fallback } from '../../../src/page/lab/stores/ports.ts'
import { BOOT_STEPS, type BootStep } from '../../../src/runtime/webcontainer/boot.ts'
import { fakeRuntime } from '../../page/fake-runtime.ts'
import { PAIR, runRequest } from '../labs.ts'
import { createDouble } from './double.ts'
import { isolated, NO_FILES, packHost, runtimeInDouble, type PackedHost } from './in-double.ts'
import { FAILURES, type Failure } from './start-failures.ts'

let host: PackedHost
beforeAll(async () => {
  host = await packHost()
  await host.hostFiles()
}, 120_000)
afterAll(() => host.remove())
afterEach(() => vi.useRealTimers())

const CASES = Object.entries(FAILURES).flatMap(([step, failures]) =>
  Object.entries(failures).map(([name, failure]) => [step as BootStep | 'none', name, failure] as const),
)

/** Presses Run with a container that fails in this way. Time stands still, except to pass a deadline. */
async function runWith(failing: BootStep | 'none', { fault = {}, environment, hostFiles, deadline }: Failure) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const double = createDouble({ fault })
  const download = vi.fn(hostFiles ?? host.hostFiles)
  const container = runtimeInDouble(double, host, { environment: { ...isolated, ...environment }, hostFiles: download })
  onTestFinished(() => container.dispose())
  const steps: BootStep[] = []
  const reached = new Promise<void>((resolve) =>
    container.onStep((step) => {
      steps.push(step)
      if (step === failing) resolve()
    }),
  )
  const page = fakeRuntime()
  const told: Fallback[] = []
  const runtime = chosenRuntime(
    () => 'webcontainer',
    (place) => (place === 'local' ? page : container),
    () => '',
    (fallback) => told.push(fallback),
  )
  const request = runRequest(PAIR)
  const running = runtime.start(request, { events() {}, clock() {}, ended() {} })
  if (deadline !== undefined) {
    await (Object.values(fault).includes('hangs') ? double.hung : reached)
    await vi.advanceTimersByTimeAsync(deadline * 1000 - 1)
    expect(told).toEqual([])
    await vi.advanceTimersByTimeAsync(1)
  }
  await running
  expect(page.runs.map((run) => run.request)).toEqual([request])
  return { steps, told, download, double }
}

it('[W2] the double can fail at every step, with an error and with a hang', () => {
  // The request of the first step has the browser's own time limit.
  for (const step of BOOT_STEPS.slice(1))
    expect(new Set(Object.values(FAILURES[step]).map(({ deadline }) => deadline === undefined)).size, step).toBe(2)
})

it.for(CASES)(
  '[W2] [W9] [W15] at the step %s, the page says why and runs the lab itself if %s',
  { timeout: 120_000 },
  async ([step, , failure]) => {
    const { steps, told, download, double } = await runWith(step, failure)
    expect(told.map(({ detail, help }) => `${detail} | ${help}`)).toEqual([expect.stringMatching(failure.message)])
    expect(steps).toEqual(BOOT_STEPS.slice(0, BOOT_STEPS.indexOf(step as BootStep) + 1))
    expect(download).toHaveBeenCalledTimes(steps.includes('copy') ? 1 : 0)
    expect(double.isBooted()).toBe(false)
  },
)

it('[W2] another attempt after a failed boot still names the cause', async () => {
  const runtime = runtimeInDouble(createDouble({ fault: { boot: new RangeError('Out of memory') } }), NO_FILES)
  for (const _ of [1, 2, 3]) await expect(runtime.warm()).rejects.toMatchObject({ reason: 'out-of-memory' })
})

it('[W2] a container that other code has booted is named as the obstacle', async () => {
  const double = createDouble()
  const other = await double.api.WebContainer.boot()
  onTestFinished(() => other.teardown())
  await expect(runtimeInDouble(double, NO_FILES).warm()).rejects.toMatchObject({ reason: 'second-boot' })
})
