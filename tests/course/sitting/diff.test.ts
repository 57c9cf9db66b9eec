import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { SourceProblem } from '../../../src/contract/lab.ts'
import { readDiff } from '../../../src/course/diff/parse-diff.ts'
import { hunkText, applyHunks, reverseHunks } from '../../../src/course/diff/apply-diff.ts'

function read(text: string) {
  const problems: SourceProblem[] = []
  return { hunks: readDiff(text, 'bug.diff', problems), problems }
}

const OPTIONS = { seed: 1, numRuns: 300 }
const line = fc.tuple(
  fc.constantFrom(' ', '-', '+'),
  fc.constantFrom('', '    pass', '-- SQL', '+1', '@@', 'x = "$&"', 'é', 'index = 1'),
)
const SAVED = [
  (text: string) => text,
  (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`,
  (text: string) => text.replaceAll(/^ $/gm, ''),
  (text: string) => text.trimEnd(),
]

it('makes the new file of the old one and back, however the diff was saved', async () => {
  await fc.assert(
    fc.property(fc.array(line), fc.constantFrom(...SAVED), (middle, save) => {
      const lines = [[' ', 'first'], ...middle, [' ', 'last']]
      const without = (sign: string): string =>
        `above\n${lines
          .filter(([own]) => own !== sign)
          .map(([, text]) => `${text}\n`)
          .join('')}below\n`
      const { hunks, problems } = read(
        save(
          `Why.\ndiff --git a/a.py b/a.py\nindex 1..2\n--- a/a.py\n+++ b/a.py\n@@ -9,1 +9,1 @@\n${lines.map((one) => `${one.join('')}\n`).join('')}`,
        ),
      )
      expect(problems).toEqual([])
      expect(read(`--- a/a.py\n+++ b/a.py\n@@\n${hunkText(hunks[0]!)}`).hunks).toEqual(hunks)
      expect(applyHunks({ 'a.py': without('+') }, hunks)).toEqual({ 'a.py': without('-') })
      expect(applyHunks({ 'a.py': without('-') }, reverseHunks(hunks))).toEqual({ 'a.py': without('+') })
    }),
    OPTIONS,
  )
})

it('reads any text as changes, or names one of its lines', async () => {
  const piece = fc.constantFrom(
    '--- a/a.py',
    '+++ b/a.py',
    '--- /dev/null',
    '+++ /dev/null',
    '+++ b/b.py',
    '@@',
    ' a',
    '-b',
    '+c',
    '',
    'text',
    '\\ No newline at end of file',
  )
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (lines) => {
      const { hunks, problems } = read(lines.join('\n'))
      expect(hunks.length > 0).toBe(problems.length === 0)
      for (const problem of problems) expect(problem.line).toBeLessThanOrEqual(Math.max(1, lines.length))
    }),
    OPTIONS,
  )
})

it('adds and deletes files', () => {
  const { hunks } = read('--- /dev/null\n+++ b/new.py\n@@\n+new\n--- a/old.py\n+++ /dev/null\n@@\n-old\n')
  expect(applyHunks({ 'old.py': 'old\n' }, hunks)).toEqual({ 'new.py': 'new\n' })
  expect(applyHunks({ 'new.py': 'new\n' }, reverseHunks(hunks))).toEqual({ 'old.py': 'old\n' })
})

it('names a line without a sign', () => {
  expect(read('--- a/a.py\n+++ b/a.py\n@@\n-a\nb\n').problems).toMatchObject([
    { line: 5, message: 'this line must begin with a space, - or +' },
  ])
})

it('never guesses where a change belongs', () => {
  const { hunks } = read('--- a/a.py\n+++ b/a.py\n@@\n-a\n+b\n')
  expect(() => applyHunks({ 'a.py': 'a\na\n' }, hunks)).toThrow('more than once')
  expect(() => applyHunks({ 'a.py': 'banana\n' }, hunks)).toThrow('does not have the lines')
})
