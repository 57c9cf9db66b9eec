import { useContext, useEffect, useRef } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import { IsShown, isSkipping, useLessonStores } from '../../lab/index.ts'
import { exchanges as exchangesReducer, linkId } from '../../../views/reducers/index.ts'
import type { ExchangesView, TopologyView } from '../../../views/reducers/index.ts'
import { useWholeView } from '../../workbench/time/moment.ts'
import { emptyPlayout, scheduleDot, dropArrivedDots, steppingDots } from './dot-timing.ts'
import type { Dot, LinkLeg, Playout, StillDot } from './dot-timing.ts'
import { simplifyRoute, pointAt, type Route } from './curves.ts'
import styles from './ServiceMap.module.css'

interface DotsProps {
  events: readonly LabEvent[]
  state: TopologyView
  routes: ReadonlyMap<string, Route>
  /** The moment in view; null for the present. */
  past: Ns | null
}

/** The dots that move. `seen`: how many legs of each link have had their turn. */
interface Moving {
  log: unknown
  routes: unknown
  seen: Map<string, number>
  playout: Playout
}

let motionQuery: MediaQueryList | undefined
const reducedMotion = () => (motionQuery ??= matchMedia('(prefers-reduced-motion: reduce)')).matches

/**
 * Requests and responses on their way. The browser animates them, so the page's own thread rests while they move. With
 * reduced motion, the number in flight beside the link replaces them. An animation makes the browser draw sixty frames
 * a second, so on an unattended page the dots take a step with each update instead.
 */
export default function Dots({ events, state, routes, past }: DotsProps) {
  const exchanges = useWholeView(exchangesReducer, { events })
  const live = past === null
  const still = live ? null : dotsOfThePast(exchanges, state, past)
  const layer = useRef<HTMLDivElement>(null)
  const { run } = useLessonStores()
  const moving = useRef<Moving>({ log: null, routes, seen: new Map(), playout: emptyPlayout() })
  /** The number of steps that the dots have taken since the page became unattended. */
  const steps = useRef(0)
  const isShown = useContext(IsShown)
  const wasShown = useRef(isShown)

  useEffect(() => {
    const hasMissed = !isShown || !wasShown.current
    wasShown.current = isShown
    // A sitting that skips ahead would fill every link with dots, for minutes.
    if (moving.current.log !== events || !live || hasMissed || isSkipping(run.getState())) {
      moving.current = {
        log: events,
        routes,
        seen: new Map([...state.links].map(([id, link]) => [id, link.legs.length])),
        playout: emptyPlayout(),
      }
      return layer.current!.replaceChildren()
    }
    if (reducedMotion()) return
    const legs = newLegs(moving.current, state)
    if (run.getState().isUnattended) {
      const dots = steppingDots(legs, steps.current++)
      return layer.current!.replaceChildren(...dots.flatMap((dot) => standing(dot, routes.get(dot.link))))
    }
    if (steps.current > 0) layer.current!.replaceChildren()
    steps.current = 0
    const wall = performance.now()
    const fresh = newDots(moving.current.playout, legs, exchanges, wall, speedOf(run.getState().pace))
    // If the boxes have moved, all dots go on along the new routes.
    const hasMoved = moving.current.routes !== routes
    if (hasMoved) layer.current!.replaceChildren()
    moving.current.routes = routes
    for (const dot of hasMoved ? moving.current.playout.dots : fresh)
      animate(layer.current!, dot, routes.get(dot.link), wall)
  })
  const resting =
    still?.map((dot) => ({ ...dot, kind: kindOf(dot) })) ??
    waiting(state).map((link) => ({ link, share: 0.16, kind: 'waiting' }))
  return (
    <div className={styles.dots} aria-hidden="true">
      {resting.map(({ link, share, kind }, i) => {
        const route = routes.get(link)
        return route && <i key={i} data-kind={kind} style={{ transform: placedAt(pointAt(route, share)) }} />
      })}
      <div ref={layer} />
    </div>
  )
}

function newLegs({ seen }: Moving, state: TopologyView): LinkLeg[] {
  const fresh = [...state.links.values()].flatMap((link) => {
    const legs = link.legs.slice(seen.get(link.id) ?? 0)
    seen.set(link.id, link.legs.length)
    return legs.map((leg) => ({ link: link.id, leg }))
  })
  return fresh.sort((a, b) => a.leg.arrived - b.leg.arrived)
}

function newDots(playout: Playout, legs: LinkLeg[], exchanges: ExchangesView, wall: number, speed: number): Dot[] {
  dropArrivedDots(playout, wall)
  return legs.flatMap(
    ({ link, leg }) =>
      scheduleDot(
        playout,
        link,
        leg,
        exchanges.byId.get(leg.exchange) ?? { id: leg.exchange, parent: null },
        wall,
        speed,
      ) ?? [],
  )
}

function standing(dot: StillDot, route: Route | undefined): HTMLElement[] {
  if (!route) return []
  const element = document.createElement('i')
  element.dataset['kind'] = kindOf(dot)
  element.style.transform = placedAt(pointAt(route, dot.share))
  return [element]
}

function animate(layer: HTMLElement, dot: Dot, route: Route | undefined, wall: number): void {
  if (!route || route.length === 0) return
  const element = layer.appendChild(document.createElement('i'))
  element.dataset['kind'] = kindOf(dot)
  const effect = new KeyframeEffect(effectAlong(route))
  effect.target = element
  effect.updateTiming({
    delay: dot.start - wall,
    duration: dot.end - dot.start,
    direction: dot.way === 'request' ? 'normal' : 'reverse',
  })
  const animation = new Animation(effect)
  animation.onfinish = () => element.remove()
  animation.play()
}

/** Keyframes are expensive, so a route has few, and its dots share them. */
const effects = new WeakMap<Route, KeyframeEffect>()

function effectAlong(route: Route): KeyframeEffect {
  const effect =
    effects.get(route) ??
    new KeyframeEffect(
      null,
      simplifyRoute(route.steps).map((step) => ({
        offset: Math.min(1, step.at / route.length),
        transform: placedAt(step),
      })),
    )
  effects.set(route, effect)
  return effect
}

const kindOf = ({ way, failed }: Pick<Dot, 'way' | 'failed'>): string => (failed ? 'failed' : way)
const placedAt = ({ x, y }: { x: number; y: number }): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`

const speedOf = (pace: { mode: string; speed?: number }) =>
  pace.mode === 'paced' ? (pace.speed ?? 1) : pace.mode === 'max' || pace.mode === 'until' ? 1e6 : 1

/** Returns the links with a connection attempt that has had no response yet. */
const waiting = (state: TopologyView) => [...state.links.values()].filter((l) => l.opening.size > 0).map((l) => l.id)

/**
 * Returns the position of every exchange in progress at `t`. While a service works on one, its dot rests at that
 * service.
 */
function dotsOfThePast(exchanges: ExchangesView, { owners }: Pick<TopologyView, 'owners'>, t: Ns): StillDot[] {
  const dots: StillDot[] = []
  for (const exchange of exchanges.list) {
    if (exchange.sent > t || (exchange.ended !== null && exchange.ended <= t)) continue
    const { request, response, from, to, sent } = exchange
    const link = linkId(owners.get(from) ?? from, owners.get(to) ?? to)
    if (t < request.t) dots.push({ link, share: part(sent, request.t, t), way: 'request', failed: false })
    else if (response && response.sent <= t) {
      dots.push({
        link,
        share: 1 - part(response.sent, response.t, t),
        way: 'response',
        failed: response.status >= 500,
      })
    } else dots.push({ link, share: 1, way: 'request', failed: false })
    if (dots.length >= 80) break
  }
  return dots
}

const part = (from: Ns, to: Ns, t: Ns) => (to <= from ? 1 : (t - from) / (to - from))
