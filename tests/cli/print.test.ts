import { expect, it } from 'vitest'
import { escapeControlChars } from '../../src/lib/terminal-text.ts'

it('[U5] text of others cannot act on a terminal, nor turn the direction of what follows it', () => {
  expect(escapeControlChars('a\x1b[31mb\r\n\tc')).toBe('a\\x1b[31mb\n\tc')
  expect(escapeControlChars('x=\u202egmi src\u2069')).toBe('x=\\u202egmi src\\u2069')
  expect(escapeControlChars('\u05e9\u05dc\u05d5\u05dd, caf\u00e9')).toBe('\u05e9\u05dc\u05d5\u05dd, caf\u00e9')
})
