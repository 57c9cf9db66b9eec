import fs from 'node:fs'
import path from 'node:path'
import { toFileContent } from '../../src/contract/files.ts'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { modelFile } from '../../tests/process/inference/models.ts'
import { runRequest } from '../../tests/runtime/labs.ts'
import { CACHE } from '../../src/node/system/paths.ts'
import { times, type Bench } from '../kit/bench.ts'
import { follow, freshRunId } from '../kit/follow.ts'
import { byTurns } from '../kit/rounds.ts'
import { keepInFlight } from '../labs/drive.ts'
import { REQUESTS, REQUESTS_AT_ONCE, WARM_UP } from '../labs/hops.ts'
import { eachAnew, load, untilAnswer } from '../peers/http.ts'
import { benchPython } from '../peers/python.ts'
import { freePort, startUvicorn } from '../peers/uvicorn.ts'

const MODEL = 'scores.onnx'
const MAIN = `import onnxruntime
from fastapi import FastAPI

app = FastAPI()
session = onnxruntime.InferenceSession('${MODEL}')


@app.get('/predict/{number}')
async def predict(number: int):
    [scores] = session.run(None, {'x': [[number, 1, 2, 3]]})
    return {'scores': scores[0].tolist()}
`

/** The real packages, as the tests' models were recorded with. */
const PACKAGES = ['onnxruntime==1.30.0', 'numpy==2.4.6']

export const bench: Bench<{ requests: number }> = {
  name: 'models',
  measures:
    'predictions per second through HTTP: a service that runs a small model for each request, 100 at a time, in Node (log, decoding and all)',
  against: 'the same file on CPython with the real onnxruntime: uvicorn --http h11, loopback, 100 at a time',
  unit: 'predictions/s',
  better: 'more',
  budget: times(0.6),
  rounds: 5,
  full: { requests: REQUESTS },
  short: { requests: REQUESTS_AT_ONCE },
  browser: false,
  startsPeer: true,
  async measure(plan) {
    const python = plan.withPeer ? await benchPython(PACKAGES) : undefined
    const runtime = createNodeRuntime()
    await runtime.warm()
    const folder = path.join(CACHE, 'bench', 'models')
    fs.mkdirSync(folder, { recursive: true })
    fs.writeFileSync(path.join(folder, 'main.py'), MAIN)
    fs.writeFileSync(path.join(folder, MODEL), modelFile(MODEL))
    const peer = python && startUvicorn(python, folder, await freePort(), { args: ['--http', 'h11'] })
    const agent = eachAnew(REQUESTS_AT_ONCE)
    const url = peer && `${peer.url}/predict/1`
    try {
      if (url) await untilAnswer(url)
      const theirs = async (address: string): Promise<number> => {
        await load(address, WARM_UP, REQUESTS_AT_ONCE, agent)
        return plan.requests / (await load(address, plan.requests, REQUESTS_AT_ONCE, agent))
      }
      const found = await byTurns(
        plan,
        () => ours(runtime, plan.requests),
        url === undefined ? undefined : () => theirs(url),
      )
      return { ...found, extra: python && { python: python.version } }
    } finally {
      agent.destroy()
      await peer?.stop()
      runtime.dispose()
    }
  },
}

async function ours(runtime: SandboxRuntime, requests: number): Promise<number> {
  const files = {
    'compose.yaml':
      'services:\n  web:\n    build: .\n    command: uvicorn main:app --host 0.0.0.0 --port 8000 --http h11\n',
    'main.py': MAIN,
    [MODEL]: toFileContent(modelFile(MODEL)),
  }
  const followed = await follow(runtime, runRequest(files, { runId: freshRunId() }))
  followed.run.pace({ mode: 'max' })
  await followed.next('process.ready')
  const send = (name: string, count: number) =>
    keepInFlight(followed, name, count, (i) => `http://web:8000/predict/${i}`)
  await send('warm', WARM_UP)
  const begun = performance.now()
  await send('timed', requests)
  const seconds = (performance.now() - begun) / 1000
  await followed.run.stop()
  return requests / seconds
}
