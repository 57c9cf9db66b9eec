import type { Webhook } from '../../../contract/alertmanager.ts'
import { msToNs } from '../../../lib/time.ts'
import { isoTime } from '../../../lib/calendar.ts'
import { call, type CompletedCall } from '../../http/call.ts'
import { encodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import type { KeyedRoute } from './matching.ts'
import { isResolved } from './mute.ts'
import type { Alert, AlertGroup, Delivery, State, NotificationLogEntry } from './state.ts'

export interface Outgoing {
  group: AlertGroup
  place: KeyedRoute
  alerts: readonly Alert[]
}

/** A delivery that failed is tried again. */
export interface RetryDue {
  retry: Delivery
}

const NEVER = '0001-01-01T00:00:00Z'
/** Between two attempts, in ms. Source: backoff.NewExponentialBackOff */
const [FIRST_WAIT, MAX_WAIT_MS, GROWTH] = [500, 60_000, 1.5]

/** Sends a group to each webhook of its receiver that has not heard of it as it is. */
export function deliver(io: ServerIo, state: State, flush: number, { group, place, alerts }: Outgoing): void {
  const receiver = state.config.receivers.find(({ name }) => name === place.route.receiver)!
  const groupKey = `${place.key}:{${Object.entries(group.labels)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ')}}`
  const told: NotificationLogEntry = { firing: [], resolved: [], at: io.wall }
  for (const alert of alerts) (isResolved(alert, io.wall) ? told.resolved : told.firing).push(alert.fingerprint)
  for (const [i, webhook] of receiver.webhooks.entries()) {
    const key = `${groupKey} ${receiver.name}/${i}`
    const reason = reasonFor(state.log.get(key), told, webhook.sendsResolved, place.route.repeatInterval)
    const sent = webhook.sendsResolved ? alerts : alerts.filter((alert) => !isResolved(alert, io.wall))
    if (reason === null) continue
    if (sent.length === 0) {
      state.log.set(key, told)
      continue
    }
    const message = messageOf(state, { group, place, alerts: sent }, webhook, groupKey, reason, io.wall)
    const timeout = Math.min(webhook.timeout || Infinity, place.route.groupInterval)
    const request = {
      method: 'POST',
      url: webhook.url,
      headers: { 'User-Agent': 'Alertmanager/0.34.1', 'Content-Type': 'application/json' },
      body: encodeUtf8(`${JSON.stringify(message)}\n`),
      timeout,
    }
    state.flushes.get(flush)!.open++
    call(io, state.calls, request, {
      flush,
      key,
      told,
      request,
      attempt: 1,
      until: io.wall + place.route.groupInterval,
    })
  }
}

/** Why a webhook has to hear of a group, or null. Source: needsUpdate of Alertmanager's notify/dedup_stage.go */
function reasonFor(
  before: NotificationLogEntry | undefined,
  { firing, resolved, at }: NotificationLogEntry,
  sendsResolved: boolean,
  repeatInterval: number,
): string | null {
  if (!before) return firing.length > 0 ? 'first notification' : null
  if (!firing.every((one) => before.firing.includes(one)))
    return before.firing.length === 0 ? 'first notification' : 'new alerts added'
  if (firing.length === 0) return before.firing.length > 0 ? 'all alerts resolved' : null
  if (sendsResolved && !resolved.every((one) => before.resolved.includes(one))) return 'some alerts resolved'
  return before.at < at - repeatInterval ? 'repeat interval elapsed' : null
}

/** What all have in common. */
function common(all: readonly Readonly<Record<string, string>>[]): Record<string, string> {
  return Object.fromEntries(
    Object.entries(all[0] ?? {}).filter(([name, value]) => all.every((one) => one[name] === value)),
  )
}

/** The body of a webhook. Source: https://prometheus.io/docs/alerting/latest/configuration/#webhook_config */
function messageOf(
  { config }: State,
  { group, place, alerts }: Outgoing,
  { most }: Webhook,
  groupKey: string,
  reason: string,
  now: number,
): unknown {
  const shown = most > 0 ? alerts.slice(0, most) : alerts
  return {
    receiver: place.route.receiver.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&'),
    status: shown.every((alert) => isResolved(alert, now)) ? 'resolved' : 'firing',
    alerts: shown.map(({ labels, annotations, startsAt, endsAt, generatorURL, fingerprint }) => {
      const isOver = isResolved({ endsAt }, now)
      return {
        status: isOver ? 'resolved' : 'firing',
        labels,
        annotations,
        startsAt: isoTime(startsAt),
        endsAt: isOver ? isoTime(endsAt) : NEVER,
        generatorURL,
        fingerprint,
      }
    }),
    notification_reason: reason,
    groupLabels: group.labels,
    commonLabels: common(shown.map(({ labels }) => labels)),
    commonAnnotations: common(shown.map(({ annotations }) => annotations)),
    routeLabels: {},
    externalURL: config.externalUrl,
    version: '4',
    groupKey,
    truncatedAlerts: alerts.length - shown.length,
  }
}

/** A webhook has answered, or cannot be reached: then it is tried again until the group is due anew. */
export function onDeliveryResult(
  io: ServerIo,
  state: State,
  { what: delivery, outcome }: CompletedCall<Delivery>,
): void {
  const isFine = 'status' in outcome && Math.floor(outcome.status / 100) === 2
  const problem = 'error' in outcome ? outcome.error : `unexpected status code ${outcome.status}: ${outcome.body}`
  const wait = Math.min(MAX_WAIT_MS, FIRST_WAIT * GROWTH ** (delivery.attempt - 1))
  const isWorthwhile = 'error' in outcome || Math.floor(outcome.status / 100) === 5
  if (!isFine && isWorthwhile && io.wall + wait < delivery.until) {
    if (delivery.attempt === 1)
      io.log(
        `level=WARN component=dispatcher msg="Notify attempt failed, will retry later" attempts=1 err=${JSON.stringify(problem)}`,
      )
    io.at(io.now + msToNs(wait), { retry: { ...delivery, attempt: delivery.attempt + 1 } } satisfies RetryDue)
    return
  }
  if (isFine) state.log.set(delivery.key, delivery.told)
  else {
    io.log(
      `level=ERROR component=dispatcher msg="Notify for alerts failed" attempts=${delivery.attempt} err=${JSON.stringify(problem)}`,
    )
    const flush = state.flushes.get(delivery.flush)
    if (flush) flush.hasFailed = true
  }
  endFlush(io, state, delivery.flush)
}

export function retry(io: ServerIo, state: State, { retry: delivery }: RetryDue): void {
  call(
    io,
    state.calls,
    { ...delivery.request, timeout: Math.min(delivery.request.timeout, delivery.until - io.wall) },
    delivery,
  )
}

/** One part of a flush is done. After the last one, alerts that are over are forgotten, unless they have come again. */
export function endFlush(io: ServerIo, state: State, number: number): void {
  const flush = state.flushes.get(number)
  if (!flush || --flush.open > 0) return
  state.flushes.delete(number)
  const group = state.groups.get(flush.group)
  if (!group || flush.hasFailed) return
  for (const { fingerprint, updatedAt } of flush.resolved) {
    if (group.alerts.get(fingerprint)?.updatedAt === updatedAt) group.alerts.delete(fingerprint)
    if (![...state.groups.values()].some(({ alerts }) => alerts.has(fingerprint))) state.alerts.delete(fingerprint)
  }
  if (group.alerts.size > 0) return
  io.cancel(group.timer)
  state.groups.delete(flush.group)
}
