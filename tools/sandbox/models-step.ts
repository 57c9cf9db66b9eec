import path from 'node:path'
import { RUNTIME_MODULE, RUNTIME_WASM } from '../../src/process/inference/module.ts'
import { writeAtomic } from '../../src/node/system/files.ts'
import { fetchNpmPackage } from '../../src/node/system/npm-package.ts'
import type { Step } from '../steps.ts'
import { OPTIONAL } from './manifest.ts'

/** The runtime of models. Two of its files are used. They contain the package's dependencies. */
const PACKAGE = {
  name: 'onnxruntime-web@1.30.0',
  integrity: 'sha512-q0y+JrrtukXSzsBWEMccVfqX25LRmosXHF+CaRJmg8pZClzcV7svNc4rKY3jL02Vb7QmRMDs1SigqR4CXAfKYQ==',
}
const FILES = [RUNTIME_WASM, RUNTIME_MODULE]

export function modelsStep(): Step {
  return {
    name: 'runtime of models',
    inputs: [PACKAGE.name, PACKAGE.integrity],
    outputs: FILES.map((name) => path.join(OPTIONAL, name)),
    run() {
      const read = fetchNpmPackage(PACKAGE)
      for (const name of FILES) writeAtomic(path.join(OPTIONAL, name), read(`package/dist/${path.basename(name)}`))
    },
  }
}
