import { InvalidArgumentError } from 'commander'
import { durationMs, IS_TOO_LONG, MAX_MS } from '../../lab/duration.ts'

/** Parsers for option values. An invalid value is a usage error, with a valid example in the message. */
export function asSeeds(text: string): number[] {
  const seeds = text.split(',').map((one) => asSeed(one.trim()))
  return [...new Set(seeds)]
}

/** The maximum number of seeds in a range, so that a typo does not fill the memory. */
const MAX_SEEDS = 1_000_000

/** Parses 1..1000, 7, or several of both, separated by commas. */
export function asSeedRanges(text: string): number[] {
  const seeds = text.split(',').flatMap((part) => {
    const [from = '', to, ...more] = part.split('..').map((one) => one.trim())
    const [first, last] = [asSeed(from), asSeed(to ?? from)]
    if (more.length > 0 || last < first || last - first >= MAX_SEEDS)
      throw new InvalidArgumentError(`"${part}" is not a range of seeds from low to high; write 1..1000.`)
    return Array.from({ length: last - first + 1 }, (_, i) => first + i)
  })
  return [...new Set(seeds)]
}

export function asSeed(text: string): number {
  const seed = Number(text)
  if (text === '' || !Number.isSafeInteger(seed))
    throw new InvalidArgumentError(`"${text}" is not a whole number; write 7, or 1,2,3 for several seeds.`)
  return seed
}

/** Virtual ns. */
export function asDuration(text: string): number {
  const ms = durationMs(/^\d+(\.\d+)?$/.test(text) ? `${text}s` : text)
  if (ms === null || ms <= 0)
    throw new InvalidArgumentError(`"${text}" is not a duration; write 60s, 10m, 1h30m or 500ms.`)
  if (ms > MAX_MS) throw new InvalidArgumentError(`"${text}" ${IS_TOO_LONG}.`)
  return Math.round(ms * 1e6)
}

/** Returns ms since 1970. Times without a zone are UTC. */
export function asMoment(text: string): number {
  const moment = /^\d{4}-\d\d-\d\d/.test(text) ? Date.parse(/T[\d:.]+$/.test(text) ? `${text}Z` : text) : NaN
  if (!(moment >= 0)) throw new InvalidArgumentError(`"${text}" is not a date; write 2026-01-01 or 2026-01-01T09:30.`)
  return moment
}

/** Virtual seconds per second of wall-clock time, or as fast as possible. */
export function asSpeed(text: string): number | 'max' {
  const speed = Number(text)
  if (text === 'max') return text
  if (!(speed > 0 && speed <= 1000))
    throw new InvalidArgumentError(`"${text}" is not a speed; write 1 (real time), 10, 0.5, or max.`)
  return speed
}

/** 0 means any free port. */
export function asPort(text: string): number {
  const port = Number(text)
  if (!/^\d+$/.test(text) || port > 65_535)
    throw new InvalidArgumentError(`"${text}" is not a port; write a number from 1 to 65535.`)
  return port
}

export function asCount(text: string): number {
  const count = Number(text)
  if (!Number.isInteger(count) || count < 1) throw new InvalidArgumentError(`"${text}" is not a number of 1 or more.`)
  return count
}

export function asAmount(text: string): number {
  const amount = Number(text)
  if (!Number.isInteger(amount) || amount < 0) throw new InvalidArgumentError(`"${text}" is not a number of 0 or more.`)
  return amount
}

/** Parses 80% or 80 into a share from 0 to 1. */
export function asPercent(text: string): number {
  const percent = Number(text.replace(/%$/, ''))
  if (text === '' || !(percent > 0 && percent <= 100))
    throw new InvalidArgumentError(`"${text}" is not a percentage; write 80%.`)
  return percent / 100
}

/** The part of the work that this machine does, such as 2/8. */
export function asShard(text: string): { part: number; of: number } {
  const [, part = '', of = ''] = /^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? []
  if (Number(part) < 1 || Number(part) > Number(of))
    throw new InvalidArgumentError(`"${text}" is not a shard; write 2/8 for the second of eight.`)
  return { part: Number(part), of: Number(of) }
}

/** The origin of a page's address. The option may be given several times. */
export function asOrigin(text: string, before: string[] = []): string[] {
  const { protocol, origin } = URL.canParse(text) ? new URL(text) : { protocol: '', origin: '' }
  if (!/^https?:$/.test(protocol))
    throw new InvalidArgumentError(`"${text}" is not the address of a page; write https://course.example.`)
  return [...before, origin]
}

/** Collects the values of options that may be given several times. */
export const collectRepeated = (text: string, before: string[] = []): string[] => [...before, text]

/** A maximum grade, with a decimal point or a decimal comma. */
export function asPoints(text: string): number {
  const points = /^\d+([.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : 0
  if (points <= 0) throw new InvalidArgumentError(`"${text}" is not a number of points; write 100 or 12.5.`)
  return points
}

export const KUBECTL_OPTION = [
  '--kubectl <command>',
  'in a cluster, run kubectl at a virtual time, such as "rollout restart deployment/orders @20s"; can be repeated',
  collectRepeated,
] as const
