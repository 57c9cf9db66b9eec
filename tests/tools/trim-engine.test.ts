import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../src/node/system/files.ts'
import { IMAGE, PYODIDE } from '../../src/node/system/paths.ts'
import { trimEngine } from '../../tools/sandbox/trim-engine.ts'

const read = (name: string): Uint8Array<ArrayBuffer> => new Uint8Array(fs.readFileSync(path.join(PYODIDE, name)))
const exportsOf = (wasm: BufferSource): string[] =>
  WebAssembly.Module.exports(new WebAssembly.Module(wasm)).map(({ name }) => name)

it('an interpreter hands out only what its libraries and callers ask for', () => {
  const engine = { glue: new TextDecoder().decode(read('pyodide.asm.mjs')), wasm: read('pyodide.asm.wasm') }
  const libraries = listFiles(path.join(IMAGE, 'libs'))
    .filter((name) => name.endsWith('.so'))
    .map((name) => new Uint8Array(fs.readFileSync(path.join(IMAGE, 'libs', name))))
  const all = new Set(exportsOf(engine.wasm))
  const trimmed = trimEngine(engine, libraries, ['module._sqlite3_blob_open(0)'])
  const left = new Set(exportsOf(trimmed.wasm))
  const imported = libraries
    .flatMap((code) => WebAssembly.Module.imports(new WebAssembly.Module(code)))
    .map(({ name }) => name)
    .filter((name) => all.has(name))
  expect(imported.length).toBeGreaterThan(100)
  expect(imported.filter((name) => !left.has(name))).toEqual([])
  expect([
    left.has('sqlite3_blob_open'),
    left.has('sqlite3_blob_close'),
    trimmed.glue.includes('sqlite3_blob_close'),
  ]).toEqual([true, false, false])
  expect(left.size).toBeLessThan(all.size / 10)
})

it('a Pyodide that is built in another way is refused', () => {
  expect(() => trimEngine({ glue: 'export default 1', wasm: new Uint8Array() }, [], [])).toThrow(
    'tools/sandbox/trim-engine.ts',
  )
})
