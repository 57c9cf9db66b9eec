import { expect, it } from 'vitest'
import type { Run } from '../../src/contract/runtime.ts'
import { createHostRuntime } from '../../src/runtime/remote/index.ts'
import { serveHostConnection, type JoinableRuntime } from '../../src/runtime/remote/serve.ts'
import { readText, toWire } from '../../src/runtime/remote/wire.ts'
import { runRequest } from './labs.ts'
import { Watched } from './watched.ts'

it('[J43] a host passes inspections on, for the page that started its run and for one that joins it', async () => {
  const request = runRequest({ 'compose.yaml': 'services: {db: {image: postgres:17}}' }, { runId: 'run' })
  const run: Partial<Run> = { inspect: async (process, { name }) => ({ error: `${process} ${name}` }) }
  const host = { start: async () => run, current: () => ({ request, run, watch: () => () => {} }) }
  const runtime = createHostRuntime(async ({ text }) => {
    const served = serveHostConnection(host as unknown as JoinableRuntime, (message) =>
      queueMicrotask(() => text(toWire(message))),
    )
    return { send: (sent) => served.receive(readText(sent)), close: () => served.gone() }
  })
  const started = await runtime.start(request, new Watched().listener())
  const joined = await runtime.attach(new Watched().listener())
  expect(await started.inspect!('db', { name: 'a' })).toEqual({ error: 'db a' })
  expect(await joined!.run.inspect!('db', { name: 'b' })).toEqual({ error: 'db b' })
  runtime.dispose()
})
