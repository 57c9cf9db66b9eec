import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'

const read = (file: string): string => fs.readFileSync(path.join(ROOT, file), 'utf8')
const sources = listFiles(path.join(ROOT, 'bench')).map((name) => `bench/${name}`)

it('benchmarks start browsers in one place, and set no time limits of their own', () => {
  const impatient = /chromium\.launch|browser\.new(Page|Context)|setDefaultTimeout|\btimeout: \d/
  expect(sources.filter((file) => impatient.test(read(file)))).toEqual(['bench/browser/launch.ts'])
})

it('benchmarks share no step with the tests that waits with `expect`, which gives up after five seconds', () => {
  const shared = new Set(sources.flatMap((file) => read(file).match(/tests\/browser\/[\w-]+\.ts/g) ?? []))
  expect(shared).toContain('tests/browser/page.ts')
  expect([...sources, ...shared].filter((file) => /\bexpect\(/.test(read(file)))).toEqual([])
})
