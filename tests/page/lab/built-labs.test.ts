import { expect, it } from 'vitest'
import { findBuiltLab, cacheBuiltLab } from '../../../src/page/lab/adapters/built-labs.ts'
import { readLab } from '../../../src/lab/read-lab.ts'

const FILES = { 'compose.yaml': 'services: {orders: {build: ., command: uvicorn main:app}}\n', 'main.py': 'app = 1\n' }

it('knows the lab of a lesson’s own files, and of no others', () => {
  const { lab } = readLab(FILES)
  cacheBuiltLab(FILES, lab!)
  expect(findBuiltLab({ ...FILES })).toBe(lab)
  expect(findBuiltLab({ ...FILES, 'main.py': 'app = 2\n' })).toBeUndefined()
  expect(findBuiltLab({ ...FILES, 'new.py': '' })).toBeUndefined()
  expect(findBuiltLab({ 'compose.yaml': FILES['compose.yaml'] })).toBeUndefined()
})
