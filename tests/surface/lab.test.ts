import fs from 'node:fs'
import path from 'node:path'
import { loadPyodide } from 'pyodide'
import { it } from 'vitest'
import { PYODIDE, ROOT } from '../../src/node/system/paths.ts'
import * as world from 'faultline/world'
import { pin } from './pin.ts'

it('the lab fixture keeps its classes, signatures and marks', async () => {
  const folder = path.join(ROOT, 'python/faultline/lab')
  const sources = fs
    .globSync('**/*.py', { cwd: folder })
    .map((file) => fs.readFileSync(path.join(folder, file), 'utf8'))
  // The sandbox's Python, because the machine's may be too old to parse the source.
  const python = await loadPyodide({ indexURL: PYODIDE })
  python.runPython(fs.readFileSync(path.join(import.meta.dirname, 'read/python_api.py'), 'utf8'))
  await pin('lab-fixture', [python.globals.get('api')(...sources)])
})

it('faultline/world keeps its exports', async () => {
  const lines = Object.entries(world).flatMap(([name, value]) => [
    `${name} (${typeof value})`,
    ...Object.keys(value).map((member) => `${name}.${member}`),
  ])
  await pin('world', lines.sort())
})
