import type { Exchange, Leg } from '../../../views/reducers/index.ts'

/**
 * Turns legs, which may last microseconds of virtual time, into dots that the eye can follow. A dot takes its own time
 * at the run's speed, but at least MIN_MS of wall time. It never starts before its cause has arrived: a call to
 * payments starts when the call to orders is there, and a response when the calls made for it are back.
 */
export const MIN_MS = 320
const MAX_MS = 4000
/** If the dots lag further behind the run than this, they skip ahead. */
export const LAG_MS = 1800
/** The maximum number of dots on a link. More would show nothing new, and the rate is beside the link anyway. */
export const MAX_DOTS = 10

export interface Dot {
  link: string
  way: Leg['way']
  failed: boolean
  start: number
  end: number
}

/** A dot that does not move. `share`: how far along its link it is, from 0 at the caller to 1. */
export interface StillDot extends Pick<Dot, 'link' | 'way' | 'failed'> {
  share: number
}

export interface LinkLeg {
  link: string
  leg: Leg
}

export interface Playout {
  dots: Dot[]
  /** When the dot of an exchange's request arrives, and that of the last call made for it; by exchange. */
  arrivals: Map<number, { request: number; last: number }>
}

export const emptyPlayout = (): Playout => ({ dots: [], arrivals: new Map() })

/**
 * Adds a leg that became known at `wall` ms. `speed`: virtual seconds per wall second. Returns its dot, or null if the
 * link is crowded.
 */
export function scheduleDot(
  playout: Playout,
  link: string,
  leg: Leg,
  exchange: Pick<Exchange, 'id' | 'parent'>,
  wall: number,
  speed: number,
): Dot | null {
  const arrivals = playout.arrivals
  const own = arrivals.get(exchange.id)
  const parent = exchange.parent === null ? undefined : arrivals.get(exchange.parent)
  const cause = leg.way === 'response' ? own?.last : parent?.request
  const start = Math.max(wall, Math.min(cause ?? wall, wall + LAG_MS))
  const end = start + Math.max(MIN_MS, Math.min(MAX_MS, (leg.arrived - leg.sent) / 1e6 / speed))
  if (leg.way === 'request') arrivals.set(exchange.id, { request: end, last: end })
  else {
    arrivals.delete(exchange.id)
    if (parent) parent.last = Math.max(parent.last, end)
  }
  const crowd = playout.dots.reduce((n, dot) => n + (dot.link === link ? 1 : 0), 0)
  if (crowd >= MAX_DOTS) return null
  const dot = { link, way: leg.way, failed: leg.failed, start, end }
  playout.dots.push(dot)
  return dot
}

/** Where a stepping dot stands, in turn. */
const STEPS = [0.2, 0.4, 0.6, 0.8]

/**
 * Sums up legs as one dot for each link and direction. A failure takes the place of any success. With each `step`,
 * requests stand closer to the callee, and responses closer to the caller.
 */
export function steppingDots(legs: readonly LinkLeg[], step: number): StillDot[] {
  const along = STEPS[step % STEPS.length]!
  const dots = new Map<string, StillDot>()
  for (const { link, leg } of legs) {
    const { way, failed } = leg
    const key = `${way} ${link}`
    if (failed || !dots.has(key)) dots.set(key, { link, way, failed, share: way === 'request' ? along : 1 - along })
  }
  return [...dots.values()]
}

/** Forgets dots that have arrived. */
export function dropArrivedDots(playout: Playout, wall: number): void {
  playout.dots = playout.dots.filter((dot) => dot.end > wall)
  if (playout.arrivals.size > 2000) playout.arrivals.clear()
}
