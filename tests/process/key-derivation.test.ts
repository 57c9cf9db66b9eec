import { pbkdf2Sync } from 'node:crypto'
import { expect, it } from 'vitest'
import { keyDerivation, type BytesProxy } from '../../src/process/key-derivation.ts'

const bytes = (text: string): BytesProxy => ({ toJs: () => new TextEncoder().encode(text), destroy: () => {} })

it('derives the keys that OpenSSL does, even after a program has overwritten an earlier one', () => {
  const cases = [
    ['sha256', 'secret', 'salt', 4, 32],
    ['sha256', 'secrets', 'alt', 4, 32],
    ['sha256', 'secret', 'salt', 5, 32],
    ['sha256', 'secret', 'salt', 4, 300],
    ['sha1', 'secret', 'salt', 4, 32],
  ] as const
  for (const [name, password, salt, rounds, length] of [...cases, ...cases]) {
    const key = keyDerivation.pbkdf2(name, bytes(password), bytes(salt), rounds, length)!
    expect(Buffer.from(key)).toEqual(pbkdf2Sync(password, salt, rounds, length, name))
    key.fill(0)
  }
})
