import { expect, it } from 'vitest'
import { plain } from '../../src/lib/terminal-text.ts'

it('[U5] text of others cannot act on a terminal, nor turn the direction of what follows it', () => {
  expect(plain('a\x1b[31mb\r\n\tc')).toBe('a\\x1b[31mb\n\tc')
  expect(plain('x=\u202egmi src\u2069')).toBe('x=\\u202egmi src\\u2069')
  expect(plain('\u05e9\u05dc\u05d5\u05dd, caf\u00e9')).toBe('\u05e9\u05dc\u05d5\u05dd, caf\u00e9')
})
