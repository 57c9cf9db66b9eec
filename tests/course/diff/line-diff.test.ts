import { expect, it } from 'vitest'
import { diffLines, foldLines, listChanges } from '../../../src/course/diff/line-diff.ts'

const file = (letters: string): string => letters.replace(/./g, '$&\n')

it('numbers a removed line in the old file, and any other in the new one', () => {
  const lines = diffLines(file('abc'), file('xyac')).map(({ sign, text, number }) => `${number}${sign}${text}`)
  expect(lines).toEqual(['1+x', '2+y', '3 a', '2-b', '4 c'])
})

it('leaves out the lines that are far from a change', () => {
  const lines = foldLines(diffLines(file('abcdefghijklm'), file('abCdeFghiJklm')), 1)
  expect(lines.map(({ sign, text }) => sign + text).join('')).toBe('⋯line 2 b-c+C d e-f+F g⋯line 9 i-j+J k')
})

it('says so if only the line endings differ', () => {
  expect(listChanges('a\nb\n', 'a\r\nb')).toMatchObject([{ sign: '⋯', text: 'No lines differ.' }])
})
