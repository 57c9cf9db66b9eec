import type { RunRequest } from '../../../src/contract/run.ts'
import { toFileContent } from '../../../src/contract/files.ts'
import { at, get, runRequest } from '../../runtime/labs.ts'
import { modelFile } from './models.ts'

const MODELS = ['scores', 'forest', 'noise']

const MAIN = `
import numpy as np
import onnxruntime
from fastapi import FastAPI

app = FastAPI()
sessions = {name: onnxruntime.InferenceSession(f'{name}.onnx') for name in ('scores', 'forest', 'noise')}


@app.get('/{number}')
def predict(number: int):
    found = {}
    for name, session in sessions.items():
        given = session.get_inputs()[0]
        row = np.sin(np.arange(given.shape[1]) + number).astype(np.float32)
        found[name] = [str(output) if isinstance(output, list) else output.tobytes().hex() for output in session.run(None, {given.name: row[None]})]
    return found
`

/** A lab whose log contains every bit that several models have returned. */
export const modelLab = (): RunRequest =>
  runRequest(
    {
      'compose.yaml': 'services:\n  web:\n    build: .\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n',
      'main.py': MAIN,
      ...Object.fromEntries(MODELS.map((name) => [`${name}.onnx`, toFileContent(modelFile(`${name}.onnx`))])),
    },
    {
      commands: Array.from({ length: 20 }, (_, i) => at(1 + i / 10, get(`r${i}`, `http://web:8000/${i}`))),
      virtualTime: 5e9,
      runId: 'models',
    },
  )
