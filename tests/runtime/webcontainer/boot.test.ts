import { afterEach, expect, it, vi } from 'vitest'
import type { RuntimeUnavailable } from '../../../src/contract/runtime-unavailable.ts'
import { frameEncoder, READY } from '../../../src/runtime/remote/framing.ts'
import type { Container, ContainerApi } from '../../../src/runtime/webcontainer/api.ts'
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

it('[W9] a browser without JSPI is told so before the service is contacted', async () => {
  const reach = vi.fn(async () => {})
  const { reason, message } = await earlyFailure(createDouble().api, { hasJspi: false, reach })
  expect([reason, message]).toEqual(['unsupported', expect.stringContaining('This browser has no JSPI')])
  expect(reach).not.toHaveBeenCalled()
})

it('[W9] an error of a container that has booted is not blamed on the network', async () => {
  const container = { on: () => () => {}, teardown() {}, mount: () => Promise.reject(new TypeError('bad tree')) }
  const api = { ...createDouble().api, WebContainer: { boot: async () => container as unknown as Container } }
  expect((await earlyFailure(api, {})).message).toBe('The WebContainer reported an error:\nbad tree')
})

const never = <T>(): Promise<T> => new Promise(() => {})

/** A container with no real processes, for fake timers. One of its calls hangs, and its host ignores all input. */
function scripted(hanging: string, probeOutput = 'Node.js 22.0.0 with JSPI\r\n') {
  const call = <T>(name: string, result?: T) => (name === hanging ? never<T>() : Promise.resolve(result as T))
  const teardown = vi.fn()
  const container = {
    teardown,
    on: () => () => {},
    mount: () => call('mount'),
    fs: { mkdir: () => call('mkdir'), writeFile: () => call('writeFile') },
    spawn(command: string, [first]: [string], options?: { env: { FAULTLINE_TOKEN: string } }) {
      const ready = options ? frameEncoder(options.env.FAULTLINE_TOKEN, 'host')(READY) : ''
      return call(`${command} ${first}`, {
        input: new WritableStream(),
        output: new ReadableStream({ start: (stream) => stream.enqueue(command === 'node' ? probeOutput : ready) }),
        exit: first === 'install' ? Promise.resolve(0) : never(),
        kill() {},
      })
    },
  }
  const api = { ...createDouble().api, WebContainer: { boot: async () => container as unknown as Container } }
  return { api, teardown, hostFiles: () => call('download', { 'sandbox/file': new Uint8Array(1) }) }
}

it.each([
  ['has no JSPI', 'Node.js 20.0.0 without JSPI\r\n', /Node.js 20.0.0 has no JSPI.*Update your browser/],
  ['passes no input on', 'Waiting for input.\r\n', /within 60 s:\nWaiting for input.*third-party cookies/],
])('[W9] a container that %s is removed before the download', async (_, probeOutput, expected) => {
  vi.useFakeTimers()
  const { api, teardown } = scripted('nothing', probeOutput)
  const failing = earlyFailure(api, {})
  await vi.runAllTimersAsync()
  const { message, help } = await failing
  expect(`${message} ${help}`).toMatch(expected)
  expect(teardown).toHaveBeenCalledOnce()
})

it.each([
  ['mount', 'run a test program within 60 s'],
  ['node probe.cjs', 'run a test program within 60 s'],
  ['download', 'get its files from this site within 1800 s'],
  ['writeFile', 'store its files within 240 s'],
  ['npm install', 'finish npm install within 240 s'],
  ['npm start', 'start the host within 240 s'],
  ['the first message', 'pass a message to the host within 60 s'],
])('[W2] a start that hangs at %s ends in a message, and the container is removed', async (hanging, task) => {
  vi.useFakeTimers()
  const { api, teardown, hostFiles } = scripted(hanging)
  const runtime = createWebContainerRuntime({ api, environment: isolated, project: {}, hostFiles })
  const failing = runtime.warm().catch((error: unknown) => error)
  await vi.runAllTimersAsync()
  expect(await failing).toMatchObject({ reason: 'not-started', message: `The WebContainer did not ${task}.` })
  expect(teardown).toHaveBeenCalledOnce()
})
