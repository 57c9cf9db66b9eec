import { expect, it } from 'vitest'
import type { ModelFact } from '../../src/contract/model-events.ts'
import { SECOND } from '../../src/lib/time.ts'
import { booted, events, get, text, type Script } from './fake-process.ts'
import { http } from './scripts.ts'

const FACT: ModelFact = {
  model: 'eta',
  version: '2',
  hash: 'ab',
  rows: 1,
  inputs: [],
  outputs: [{ name: 'minutes', type: 'float', shape: [1], values: [31.5] }],
  durationMs: 6,
}

const predictor: Script<Record<string, never>> = {
  memory: () => ({}),
  step({ now, inputs, out }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8000 })
      if (input.kind !== 'data') continue
      out({ kind: 'model', fact: FACT, work: { fd: input.fd, at: now } })
      out({ kind: 'send', fd: input.fd, bytes: text(http(200, '31.5')) })
    }
  },
}

it('[I10] a run of a model is in the log, with the request for which it ran', async () => {
  const world = await booted({ scripts: { eta: predictor } })
  world.apply(get('http://eta:8000/predict'))
  await world.runUntil(SECOND)
  const [run] = events(world, 'model.run')
  expect(run).toMatchObject({ ...FACT, process: 'eta' })
  const [request] = events(world, 'http.request')
  expect(run!.aside?.work?.[0]).toBe(request!.conn)
})
