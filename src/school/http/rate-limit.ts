import { RateLimiterMemory, type RateLimiterRes } from 'rate-limiter-flexible'
import { LIMITS } from '../limits.ts'
import { HttpError, type Caller } from './route.ts'

/** Returns a function that counts a request against its account, or else its address, and rejects beyond the limit. */
export function createRateLimit(): (caller: Caller | null, address: string) => Promise<unknown> {
  const ofAccounts = new RateLimiterMemory({ points: LIMITS.requestsOfAccount, duration: 60 })
  const ofAddresses = new RateLimiterMemory({ points: LIMITS.requestsOfAddress, duration: 60 })
  return (caller, address) => (caller ? ofAccounts.consume(caller.id) : ofAddresses.consume(address)).catch(tooMany)
}

function tooMany({ msBeforeNext }: RateLimiterRes): never {
  const seconds = Math.ceil(msBeforeNext / 1000)
  throw new HttpError(429, `There were too many requests. Try again in ${seconds} s.`, seconds)
}
