import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { ranges } from '../../tools/reference/spec.ts'
import { GENERATED } from '../../tools/reference/write.ts'

it.each(Object.entries(GENERATED))('%s is up to date; if not, run: node tools/reference/write.ts', (file, make) => {
  expect(readFileSync(path.join(ROOT, file), 'utf8')).toBe(make())
})

it('the index of the spec joins consecutive rules, and shows every gap', () => {
  expect(ranges(['J10', 'GR2', 'J9', 'G1', 'J20', 'J8'])).toBe('G1, GR2, J8 to J10, J20')
})
