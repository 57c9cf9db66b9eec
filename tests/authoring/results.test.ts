import { expect, it } from 'vitest'
import { explainUncounted } from '../../src/authoring/results.ts'
import type { CheckResult } from '../../src/contract/grade.ts'
import { missingBeforeMerge } from '../../src/course/lesson/publish-requirements.ts'
import { lessonFiles, parse } from '../course/lesson/helpers.ts'

it('[G50] says why a check lacks a mutant although one fails it', () => {
  const missing = (kind: string, result: Partial<CheckResult>) => {
    const results = [{ id: 'checks/test_a.py::test_two', outcome: 'failed', ...result } as CheckResult]
    return missingBeforeMerge(parse(lessonFiles()), (check) =>
      explainUncounted([{ kind, name: 'wrong', results }], check),
    )[1]
  }
  expect(missing('mutant', { isGenerated: true })).toMatch(
    /^a mutant that fails test_two \(wrong only breaks a promise/,
  )
  expect(missing('mutant', { isGenerated: true, outcome: 'passed' })).toBe('a mutant that fails test_two')
  expect(missing('starter', { isGenerated: true })).toBe('a mutant that fails test_two')
})
