import { toFileContent } from '../../../src/contract/files.ts'
import type { RunRequest } from '../../../src/contract/run.ts'
import { modelFile } from '../inference/models.ts'
import { at, get, runRequest } from '../../runtime/labs.ts'

/** `random` and `fft` are imported at the first request, so that their libraries start after the first checkpoint. */
const REAL = `
import hashlib
import time

import numpy as np
import onnxruntime
from fastapi import FastAPI

app = FastAPI()
session = onnxruntime.InferenceSession('scores.onnx')
total = np.zeros(4)


def bits(array):
    return hashlib.sha256(array.tobytes()).hexdigest()[:16]


@app.get('/{number}')
def compute(number: int):
    global total
    rows = np.random.default_rng().normal(size=(20, 4))
    total += rows.sum(axis=0)
    [scores] = session.run(None, {'x': rows.astype(np.float32)})
    # The thread is suspended in the middle of NumPy's C code.
    slow = np.frompyfunc(lambda x: time.sleep(0.01) or x, 1, 1)(rows[0]).astype(float)
    found = [total, scores, slow, np.linalg.svd(rows)[1], np.fft.fft(rows), np.exp(np.sin(rows)), np.random.rand(3), np.sort(rows, axis=None)]
    return {'version': np.__version__, 'bits': [bits(one) for one in found]}
`

/** It imports its packs only when a request needs them, and in another order. */
const LATE = `
import importlib

from fastapi import FastAPI

app = FastAPI()


@app.get('/{number}')
def encode(number: int):
    import msgspec
    if number > 2:
        number = importlib.import_module('num' + 'py').array([number]) * 2**30
    return {'encoded': msgspec.json.encode(str(number)).decode()}
`

const service = (name: string): string =>
  `  ${name}: {build: ./${name}, command: uvicorn main:app --host 0.0.0.0 --port 8000}\n`

/**
 * Two services with packs. Both crash and restart. The log has a hash of every bit that NumPy
 * has returned.
 */
export function numpyLab(seed: number): RunRequest {
  const ask = (second: number) => [
    at(second, get(`real-${second}`, `http://real:8000/${second}`)),
    at(second, get(`late-${second}`, `http://late:8000/${second}`)),
  ]
  return runRequest(
    {
      'compose.yaml': `services:\n${service('real')}${service('late')}`,
      'real/main.py': REAL,
      'real/scores.onnx': toFileContent(modelFile('scores.onnx')),
      'late/main.py': LATE,
    },
    {
      seed,
      virtualTime: 8e9,
      runId: `numpy-${seed}`,
      commands: [
        ...ask(2),
        ...ask(3),
        at(4, { type: 'crash', process: 'late' }),
        at(4.1, { type: 'crash', process: 'real' }),
        at(4.2, { type: 'restart', process: 'late' }),
        at(4.3, { type: 'restart', process: 'real' }),
        ...ask(6),
      ],
    },
  )
}
