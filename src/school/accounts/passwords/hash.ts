import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto'
import { HttpError } from '../../http/route.ts'

/** N, r and p: one of OWASP's settings for scrypt. It takes 32 MiB. Each hash names its own, so these can be raised. */
const COST = [2 ** 15, 8, 3]
const MAX_QUEUED_HASHES = 100

/** The passwords from one address take turns, so that a flood from there cannot occupy all of Node's threads. */
const queues = new Map<string, { last: Promise<unknown>; length: number }>()

async function inTurn<T>(address: string, work: () => Promise<T>): Promise<T> {
  const queue = queues.get(address) ?? { last: Promise.resolve(), length: 0 }
  if (queue.length === MAX_QUEUED_HASHES)
    throw new HttpError(429, 'Too many people on your network are signing in. Try again in 30 s.', 30)
  queues.set(address, queue)
  queue.length++
  const result = queue.last.then(work)
  queue.last = result.catch(() => {})
  return result.finally(() => --queue.length === 0 && queues.delete(address))
}

/** Keyboards encode the same accented letter in different ways, so the password is normalised. */
const derive = (password: string, salt: string, [N, r, p]: number[]): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const options = { N, r, p, maxmem: 256 * N! * r! }
    scrypt(password.normalize(), salt, 32, options, (error, key) => (error ? reject(error) : resolve(key)))
  })

/** `address`: where the request comes from. */
export async function hashPassword(password: string, address: string): Promise<string> {
  const salt = randomBytes(16).toString('base64url')
  const key = await inTurn(address, () => derive(password, salt, COST))
  return ['scrypt', COST.join(), salt, key.toString('base64url')].join('$')
}

/** Without a hash it takes as long, so that the time does not tell which usernames exist. */
export async function verifyPassword(password: string, hash: string | undefined, address: string): Promise<boolean> {
  const [, cost = COST.join(), salt = '', key] = hash?.split('$') ?? []
  const derived = await inTurn(address, () => derive(password, salt, cost.split(',').map(Number)))
  return key !== undefined && timingSafeEqual(derived, Buffer.from(key, 'base64url'))
}
