import { hmac } from '@noble/hashes/hmac.js'
import { md5, sha1 } from '@noble/hashes/legacy.js'
import { pbkdf2 } from '@noble/hashes/pbkdf2.js'
import { scrypt } from '@noble/hashes/scrypt.js'
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js'
import { sha3_256, sha3_512 } from '@noble/hashes/sha3.js'
import { memoize } from '../lib/memoize.ts'
import { bcrypt } from './bcrypt.ts'

/** A Python bytes object as it arrives. It has to be destroyed after use. */
export interface BytesProxy {
  toJs(): Uint8Array
  destroy(): void
}

const HASHES = { md5, sha1, sha224, sha256, sha384, sha512, sha3_256, sha3_512 }

export const consumeBytesProxy = (proxy: BytesProxy): Uint8Array => {
  const bytes = proxy.toJs().slice()
  proxy.destroy()
  return bytes
}

type HashName = keyof typeof HASHES
const isHashName = (name: string): name is HashName => Object.hasOwn(HASHES, name)

function derive(
  name: HashName,
  password: Uint8Array,
  salt: Uint8Array,
  iterations: number,
  length: number,
): Uint8Array {
  const hash = HASHES[name]
  return pbkdf2(hash, password, salt, { c: iterations, dkLen: length || hmac(hash, password, salt).length })
}

/** The most bytes of a password, its salt and its key together for which the key is cached. */
const MAX_CACHED_BYTES = 256

/** Every connection to PostgreSQL derives the same key again, in thousands of rounds. */
const deriveCached = memoize(
  (name: HashName, password: number[], salt: number[], iterations: number, length: number): Uint8Array =>
    derive(name, Uint8Array.from(password), Uint8Array.from(salt), iterations, length),
  16,
)

/**
 * Functions that derive keys from passwords and that the interpreter lacks: hashlib's part of OpenSSL, and bcrypt. In
 * pure Python they would take minutes.
 */
export const keyDerivation = Object.freeze({
  /** Returns undefined (None) for an unknown hash. */
  pbkdf2(
    name: string,
    password: BytesProxy,
    salt: BytesProxy,
    iterations: number,
    length: number,
  ): Uint8Array | undefined {
    const [secret, grain] = [consumeBytesProxy(password), consumeBytesProxy(salt)]
    if (!isHashName(name)) return undefined
    if (secret.length + grain.length + length > MAX_CACHED_BYTES) return derive(name, secret, grain, iterations, length)
    // The program can write to the array that it gets.
    return deriveCached(name, [...secret], [...grain], iterations, length).slice()
  },
  /** Python's pow() with a modulus, for RSA in python/cryptography. The numbers are hexadecimal. */
  power(base: string, exponent: string, modulus: string): string {
    const [factor, divisor] = [BigInt(base), BigInt(modulus)]
    let result = 1n
    for (const bit of BigInt(exponent).toString(2)) {
      result = (result * result) % divisor
      if (bit === '1') result = (result * factor) % divisor
    }
    return result.toString(16)
  },
  bcrypt: (password: BytesProxy, salt: BytesProxy, cost: number): Uint8Array =>
    bcrypt(consumeBytesProxy(password), consumeBytesProxy(salt), cost),
  scrypt(
    password: BytesProxy,
    salt: BytesProxy,
    cost: number,
    blockSize: number,
    parallelism: number,
    length: number,
  ): Uint8Array {
    return scrypt(consumeBytesProxy(password), consumeBytesProxy(salt), {
      N: cost,
      r: blockSize,
      p: parallelism,
      dkLen: length,
      maxmem: Number.MAX_SAFE_INTEGER,
    })
  },
})
