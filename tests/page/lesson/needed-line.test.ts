import { expect, it } from 'vitest'
import { findNeededLine } from '../../../src/page/lesson/needed-line.ts'

const text = (...lines: string[]): string => lines.join('\n')
const BEFORE = text('def a():', '    pass', 'def b():', '    pass')
const AFTER = text('import time', '', 'def a():', '    return 1', 'def b():', '    return time.time()')

it('[U72] a comparison opens at the first change that the learner lacks, and not at an import', () => {
  expect(findNeededLine(BEFORE, AFTER, BEFORE)).toBe(4)
  expect(findNeededLine(BEFORE, AFTER, text('def a():', '    return 1', 'def b():', '    pass'))).toBe(6)
})

it('[U72] it opens at the place of the mistake, if the learner has solved the rest differently', () => {
  const mine = text('def a():', '    return 2 - 1', 'def b():', '    return 0')
  expect(findNeededLine(BEFORE, AFTER, mine, { from: 5, to: 6 })).toBe(6)
})

it('[U72] it opens at an import if nothing else is missing, and where lines were only removed', () => {
  expect(findNeededLine(BEFORE, AFTER, AFTER.replace('import time', ''))).toBe(1)
  expect(findNeededLine(text('a', 'b', 'c'), text('a', 'c'), text('a', 'b', 'c'))).toBe(2)
})
