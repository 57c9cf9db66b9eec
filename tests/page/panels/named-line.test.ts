import { expect, it } from 'vitest'
import { findNamedLine } from '../../../src/contract/failure-text.ts'

it('[U81] a mistake is marked at the line that its sentence names, and never at a guess', () => {
  const code = [5, 53].map((line) => ({ file: 'orders/main.py', line, text: '' }))
  const lineOf = (text: string) => findNamedLine({ text, code, variables: [] })?.line
  expect(lineOf('What orders/main.py:53 returned does not match the response model.')).toBe(53)
  expect(lineOf('orders has no such route.')).toBeUndefined()
})
