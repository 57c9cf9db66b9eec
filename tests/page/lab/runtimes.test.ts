import { describe, expect, it } from 'vitest'
import { chosenRuntime } from '../../../src/page/lab/adapters/chosen-runtime.ts'
import { hostAddress } from '../../../src/page/lab/adapters/host-address.ts'
import { RuntimeUnavailable } from '../../../src/contract/runtime-unavailable.ts'
import type { Fallback } from '../../../src/page/lab/stores/ports.ts'
import type { RuntimeChoice } from '../../../src/page/lab/stores/runtime-choice.ts'
import { PAIR, runRequest } from '../../runtime/labs.ts'
import { fakeRuntime } from '../fake-runtime.ts'

const listener = { events: () => {}, clock: () => {}, ended: () => {} }

function chosen(startError?: () => Error | undefined) {
  const state: { choice: RuntimeChoice; told: Fallback[] } = { choice: 'webcontainer', told: [] }
  const local = fakeRuntime()
  const container = fakeRuntime({ ...(startError ? { startError } : {}) })
  const runtime = chosenRuntime(
    () => state.choice,
    (place) => (place === 'local' ? local : container),
    ({ reason }) => (reason === 'not-isolated' ? 'isolated.html' : ''),
    (fallback) => state.told.push(fallback),
  )
  return { state, local, container, runtime }
}

describe('[W2] where a lab runs', () => {
  it('is what was chosen, asked anew for each run', async () => {
    const { state, local, container, runtime } = chosen()
    await runtime.start(runRequest(PAIR), listener)
    state.choice = 'local'
    await runtime.start(runRequest(PAIR), listener)
    expect([container.runs.length, local.runs.length]).toEqual([1, 1])
    expect(state.told).toEqual([])
  })

  it('is the page where that cannot be had: the same request, and the reason told', async () => {
    const { state, local, container, runtime } = chosen(
      () => new RuntimeUnavailable('not-isolated', 'It is not isolated.', 'There is a page that is.'),
    )
    const request = runRequest(PAIR)
    await runtime.start(request, listener)
    expect(local.runs.map((run) => run.request)).toEqual([request])
    expect(container.runs).toEqual([])
    expect(state.told).toEqual([
      {
        place: 'webcontainer',
        detail: 'It is not isolated.',
        help: 'There is a page that is.',
        address: 'isolated.html',
      },
    ])
  })

  it('stays where it is for any other error: the learner is told of that one', async () => {
    const { local, runtime } = chosen(() => new Error('a bug'))
    await expect(runtime.start(runRequest(PAIR), listener)).rejects.toThrow('a bug')
    expect(local.runs).toEqual([])
  })
})

it.each([
  ['?host=ws%3A%2F%2Flocalhost%3A4180%2F%3Ftoken%3Dabc', 'ws://localhost:4180/?token=abc'],
  ['?folder=1&host=ws://localhost:4180/?token=abc', 'ws://localhost:4180/?token=abc'],
  ['?host=ws://127.0.0.1:4180/', 'ws://127.0.0.1:4180/'],
  ['?host=ws://evil.example/', null],
  ['?host=ws://localhost.evil.example/', null],
  ['?host=wss://localhost/', null],
  ['?host=http://localhost/', null],
  ['?host=nonsense', null],
  ['', null],
])('[H5] the host that an address names, %s, is one of this machine or none', (search, expected) => {
  expect(hostAddress(search)).toBe(expected)
})
