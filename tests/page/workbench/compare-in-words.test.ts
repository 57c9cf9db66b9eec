import { expect, it } from 'vitest'
import { compareInWords } from '../../../src/page/workbench/compare-in-words.ts'

it.each([
  [null, '', 'a.py differs. Yours: no file. This version’s: an empty file.'],
  ['', null, 'a.py differs. Yours: an empty file. This version’s: no file.'],
  ['', '', 'Your a.py is the same as this version’s.'],
  [null, 'text', null],
])('[U120] %j beside %j is described as %j', (mine, theirs, words) => {
  expect(compareInWords('a.py', mine, theirs, 'This version’s')).toBe(words)
})
