import { msToNs } from '../../../lib/time.ts'
import type { ServerIo } from '../../server.ts'
import { flattenRoutes, matchAlertRoutes, type KeyedRoute } from './matching.ts'
import { inhibitedBy, isResolved, isTime, silencedBy } from './mute.ts'
import { deliver, endFlush } from './deliver.ts'
import type { Alert, State } from './state.ts'

/** The timer of a group. */
export interface GroupDue {
  group: string
}

/** Takes an alert in, together with what was known of it. Source: Merge of Alertmanager's alert/alert.go */
export function takeAlert(io: ServerIo, state: State, sent: Alert): void {
  const old = state.alerts.get(sent.fingerprint)
  const isBetween = (time: number): boolean => old !== undefined && time > old.startsAt && time < old.endsAt
  const alert = old && (isBetween(sent.endsAt) || isBetween(sent.startsAt)) ? merged(old, sent, io.wall) : sent
  state.alerts.set(alert.fingerprint, alert)
  const { route } = state.config
  if (!route) return
  const places = flattenRoutes(route)
  for (const one of matchAlertRoutes(route, alert.labels))
    insert(
      io,
      state,
      alert,
      places.findIndex((place) => place.route === one),
      one,
    )
}

function merged(old: Alert, sent: Alert, now: number): Alert {
  const startsAt = Math.min(old.startsAt, sent.startsAt)
  const endsAt = isResolved(sent, now)
    ? isResolved(old, now)
      ? Math.max(old.endsAt, sent.endsAt)
      : sent.endsAt
    : old.timesOut
      ? sent.endsAt
      : Math.max(old.endsAt, sent.endsAt)
  return { ...sent, startsAt, endsAt }
}

function insert(
  io: ServerIo,
  state: State,
  alert: Alert,
  number: number,
  { groupBy, groupWait }: KeyedRoute['route'],
): void {
  const labels = Object.fromEntries(
    Object.entries(alert.labels).filter(([name]) => groupBy === null || groupBy.includes(name)),
  )
  const key = JSON.stringify([number, Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))])
  const known = state.groups.get(key)
  if (known) {
    known.alerts.set(alert.fingerprint, alert)
    return
  }
  // What began long ago has waited enough.
  const wait = alert.startsAt + groupWait < io.wall ? 0 : groupWait
  state.groups.set(key, {
    route: number,
    labels,
    alerts: new Map([[alert.fingerprint, alert]]),
    timer: io.at(io.now + msToNs(wait), { group: key } satisfies GroupDue),
  })
}

/** Tells the receivers of a group what is new, and comes again after its interval. */
export function flushGroup(io: ServerIo, state: State, { group: key }: GroupDue): void {
  const group = state.groups.get(key)
  if (!group || !state.config.route) return
  const place = flattenRoutes(state.config.route)[group.route]!
  group.timer = io.at(io.now + msToNs(place.route.groupInterval), { group: key } satisfies GroupDue)
  const alerts = [...group.alerts.values()].sort(
    (a, b) => a.startsAt - b.startsAt || (a.fingerprint < b.fingerprint ? -1 : 1),
  )
  const shown = isMuted(state, place, io.wall)
    ? []
    : alerts.filter(
        ({ labels }) =>
          inhibitedBy(state, labels, io.wall).length === 0 && silencedBy(state, labels, io.wall).length === 0,
      )
  const number = state.nextFlush++
  state.flushes.set(number, {
    group: key,
    open: 1,
    hasFailed: false,
    resolved: alerts.filter((alert) => isResolved(alert, io.wall)),
  })
  if (shown.length > 0) deliver(io, state, number, { group, place, alerts: shown })
  endFlush(io, state, number)
}

const isMuted = (state: State, { route: { muted, active } }: KeyedRoute, now: number): boolean =>
  isTime(state, muted, now) || (active.length > 0 && !isTime(state, active, now))
