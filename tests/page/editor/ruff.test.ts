import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { selectTextFiles } from '../../../src/contract/files.ts'
import { overlay } from '../../../src/course/lesson/overlay.ts'
import { configureRuff, type Ruff } from '../../../src/page/editor/python/ruff-rules.ts'
import { readLessons } from '../../../tools/vite/lessons.ts'
import { ROOT } from './pyright.ts'

const FOLDER = path.join(ROOT, 'public', 'editor')
let ruff: ReturnType<typeof configureRuff>
beforeAll(async () => {
  const module = (await import(/* @vite-ignore */ path.join(FOLDER, 'ruff.js'))) as Ruff
  await module.default({ module_or_path: fs.readFileSync(path.join(FOLDER, 'ruff_wasm_bg.wasm')) })
  ruff = configureRuff(module)
})
const codes = (text: string) => ruff.faultsIn(text).map(({ code }) => code)

it('[Y2] warns of mistakes that Pyright does not know, and of no others', () => {
  expect(codes('def add(item, to=[]):\n    return to\n')).toEqual(['B006'])
  expect(codes('import asyncio\nasync def serve():\n    asyncio.create_task(work())\n')).toEqual(['RUF006'])
  expect(codes('total == 3\n')).toEqual(['B015'])
  // Ruff must not report these: Pyright marks some, and the others are harmless.
  expect(codes('import os\nprint(orders)\nx = f"a"\n')).toEqual([])
  expect(codes('def serve(:\n')).toEqual([])
})

it('[Y2] has nothing to say about the lessons’ files, and nothing to format in them', async () => {
  const found: string[] = []
  for (const { lesson } of await readLessons(ROOT)) {
    for (const files of [lesson.start, overlay(lesson.start, lesson.solution)]) {
      for (const [name, text] of Object.entries(selectTextFiles(files))) {
        if (!name.endsWith('.py')) continue
        found.push(...codes(text).map((code) => `${lesson.id} ${name}: ${code}`))
        if (ruff.formatted(text) !== text) found.push(`${lesson.id} ${name}: format`)
      }
    }
  }
  expect(found).toEqual([])
})

it('formats, and says where it cannot', () => {
  expect(ruff.formatted("x = { 'a':1 }")).toBe('x = {"a": 1}\n')
  expect(() => ruff.formatted('def serve(:\n')).toThrow()
})

it('[Y7] lints without V8 optimising its two largest functions', () => {
  const script = `
    import fs from 'node:fs'
    import * as module from './public/editor/ruff.js'
    import { configureRuff } from './src/page/editor/python/ruff-rules.ts'
    await module.default({ module_or_path: fs.readFileSync('public/editor/ruff_wasm_bg.wasm') })
    configureRuff(module).faultsIn('total = add(1, 2)\\n'.repeat(200))`
  const flags = ['--wasm-sync-tier-up', '--trace-wasm-compilation-times', '--input-type=module']
  const trace = execFileSync(process.execPath, [...flags, '--eval', script], { cwd: ROOT, maxBuffer: 1e8 }).toString()
  const compilersOfLarge = [...trace.matchAll(/using (\w+),.* bodysize (\d+)/g)]
    .filter(([, , bytes]) => Number(bytes) > 300_000)
    .map(([, compiler]) => compiler)
  expect(compilersOfLarge).toEqual(['Liftoff', 'Liftoff'])
})
