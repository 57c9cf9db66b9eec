import { expect, it } from 'vitest'
import { planPreloads } from '../../tools/vite/preload-imports.ts'

const IMPORTS = { main: ['react'], react: [], lab: ['react', 'yaml'], yaml: [], school: ['yaml', 'table'], table: [] }
const chunks = Object.entries(IMPORTS).map(([fileName, imports]) => ({
  fileName,
  imports,
  moduleIds: [`/project/src/${fileName}.ts`],
}))
const choose = planPreloads(chunks, ['main.ts'], ['lab.ts'])

it('names in the first load only the files that most visits need', () => {
  expect(choose('main', ['lab', 'react', 'yaml'])).toEqual(['lab', 'yaml'])
  expect(choose('main', ['school', 'yaml', 'table'])).toEqual(['yaml'])
})

it('names elsewhere all files that the importer has not loaded', () => {
  expect(choose('lab', ['school', 'yaml', 'table'])).toEqual(['school', 'table'])
})

it('refuses a module that has moved', () => {
  expect(() => planPreloads(chunks, ['gone.ts'], [])).toThrow('names src/gone.ts, which is not in the bundle')
})
