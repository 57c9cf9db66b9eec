import path from 'node:path'
import { RUNTIME_MODULE, RUNTIME_WASM } from '../../src/process/inference/module.ts'
import { writeAtomic } from '../../src/node/system/files.ts'
import { readNpmPackage } from '../../src/node/system/npm-package.ts'
import type { Step } from '../steps.ts'
import { OPTIONAL } from './manifest.ts'
import { ONNX_RUNTIME } from './npm-archives.ts'

const FILES = [RUNTIME_WASM, RUNTIME_MODULE]

export function modelsStep(): Step {
  return {
    name: 'runtime of models',
    inputs: [ONNX_RUNTIME.name, ONNX_RUNTIME.integrity],
    outputs: FILES.map((name) => path.join(OPTIONAL, name)),
    run() {
      const read = readNpmPackage(ONNX_RUNTIME)
      for (const name of FILES) writeAtomic(path.join(OPTIONAL, name), read(`package/dist/${path.basename(name)}`))
    },
  }
}
