import type { AlertMatcher } from '../../../contract/alertmanager.ts'
import { parseAlertMatcher } from '../../../lab/alertmanager/matchers.ts'
import { toHex } from '../../../lib/bytes.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { PromqlError } from '../../../protocols/promql/errors.ts'
import { compileLabelPattern } from '../../../protocols/promql/patterns.ts'
import { isoTime } from '../../../lib/calendar.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import { decodeUtf8 } from '../../payload.ts'
import { formatThousands, SERVER_LIMITS } from '../../../contract/limits.ts'
import { explainOnce } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import { takeAlert } from './dispatch.ts'
import { computeFingerprint, matchesAll, flattenRoutes, matchAlertRoutes } from './matching.ts'
import { inhibitedBy, isResolved, silencedBy, getSilenceState } from './mute.ts'
import type { Alert, Silence, State } from './state.ts'

const json = (content: unknown, status = 200): ServedResponse => ({
  status,
  type: 'application/json',
  body: `${JSON.stringify(content)}\n`,
})

/** A request that Alertmanager refuses, with its status. */
class Refused extends Error {
  readonly status: number
  constructor(message: string, status = 400) {
    super(message)
    this.status = status
  }
}

/** `/api/v2/...`. Source: https://github.com/prometheus/alertmanager/blob/main/api/v2/openapi.yaml */
export function answerApi(io: ServerIo, state: State, { method, path, query, body }: ServedRequest): ServedResponse {
  const route = `${method === 'HEAD' ? 'GET' : method} ${path.slice('/api/v2/'.length).replace(/\/$/, '')}`
  const [, verb, id = ''] = /^(GET|DELETE) silence\/(.+)$/.exec(route) ?? []
  try {
    if (verb !== undefined) return silenceNamed(state, id, verb, io.wall)
    switch (route) {
      case 'GET status':
        return json({
          cluster: { status: 'disabled', peers: [] },
          versionInfo: { version: '0.34.1', revision: '', branch: '', buildUser: '', buildDate: '', goVersion: '' },
          config: { original: '' },
          uptime: isoTime(io.wall),
        })
      case 'GET receivers':
        return json(state.config.receivers.map(({ name }) => ({ name })))
      case 'GET alerts':
        return json(alertsIn(state, query, io.wall))
      case 'GET alerts/groups':
        return json(groupsIn(state, query, io.wall))
      case 'POST alerts':
        return postAlerts(io, state, contentOf(body))
      case 'GET silences':
        return json([...state.silences.values()].map((silence) => shownSilence(silence, io.wall)))
      case 'POST silences':
        return json({ silenceID: postSilence(io, state, contentOf(body)) })
      default:
        return json({ code: 404, message: `path ${path} was not found` }, 404)
    }
  } catch (error) {
    if (error instanceof Refused) return json(error.message, error.status)
    // A regular expression that is none.
    if (error instanceof PromqlError) return json(error.message, 400)
    throw error
  }
}

function contentOf(body: Uint8Array): unknown {
  try {
    return JSON.parse(decodeUtf8(body))
  } catch {
    throw new Refused('parsing body failed: it is no JSON')
  }
}

const textsIn = (value: unknown): Record<string, string> =>
  isRecord(value)
    ? Object.fromEntries(
        Object.entries(value)
          .filter(([, text]) => text !== '')
          .map(([name, text]) => [name, String(text)]),
      )
    : {}

/** A date in ms; null where there is none, which Go's zero time stands for as well. */
function timeIn(value: unknown): number | null {
  if (value === undefined || value === null || value === '' || String(value).startsWith('0001-')) return null
  const time = Date.parse(String(value))
  if (Number.isNaN(time)) throw new Refused(`${JSON.stringify(value)} is not a date and time`)
  return time
}

/** Takes those that are right, and complains of the others. */
function postAlerts(io: ServerIo, state: State, content: unknown): ServedResponse {
  if (!Array.isArray(content)) throw new Refused('parsing alerts body failed: it must be a list')
  const problems = content.flatMap((one: unknown) => {
    const { labels, annotations, startsAt, endsAt, generatorURL = '' } = isRecord(one) ? one : {}
    const [from, to, own] = [timeIn(startsAt), timeIn(endsAt), textsIn(labels)]
    const alert: Alert = {
      fingerprint: computeFingerprint(own),
      labels: own,
      annotations: textsIn(annotations),
      generatorURL: String(generatorURL),
      startsAt: from ?? to ?? io.wall,
      endsAt: to ?? io.wall + state.config.resolveTimeout,
      updatedAt: io.wall,
      timesOut: to === null,
    }
    if (alert.endsAt < alert.startsAt) return ['start time must be before end time']
    if (Object.keys(own).length === 0) return ['at least one label pair required']
    if (!hasRoomFor(io, state, alert)) return ['too many alerts']
    takeAlert(io, state, alert)
    return []
  })
  if (problems.length > 0) throw new Refused([...new Set(problems)].join('\n'))
  return { status: 200, type: 'application/json', body: '' }
}

const TOO_MANY = `Alertmanager refuses new alerts: in a lab it keeps ${formatThousands(SERVER_LIMITS.alerts)} at a time. Aggregate in the rule, with sum by (...), so that it gives fewer.`

/** When it is full, it forgets the alerts that are over. It looks for them once at each instant. */
function hasRoomFor(io: ServerIo, state: State, { fingerprint }: Alert): boolean {
  const { alerts } = state
  if (alerts.has(fingerprint) || alerts.size < SERVER_LIMITS.alerts) return true
  if (state.sweptAt !== io.wall) for (const [key, alert] of alerts) if (isResolved(alert, io.wall)) alerts.delete(key)
  state.sweptAt = io.wall
  if (alerts.size >= SERVER_LIMITS.alerts) explainOnce(io, state, 'limit', TOO_MANY)
  return alerts.size < SERVER_LIMITS.alerts
}

function filterIn(query: URLSearchParams): AlertMatcher[] {
  return query.getAll('filter').map((text) => parseAlertMatcher(text) ?? refuse(`bad matcher format: ${text}`))
}

function refuse(message: string, status?: number): never {
  throw new Refused(message, status)
}

/** Of the alerts that are not over, those that a request asks for. */
function isWanted(state: State, query: URLSearchParams, now: number): (alert: Alert) => boolean {
  const [filter, wants] = [filterIn(query), (name: string): boolean => query.get(name) !== 'false']
  const receiver = compileLabelPattern(query.get('receiver') || '.*')
  return (alert) => {
    const [isSilenced, isInhibited] = [
      silencedBy(state, alert.labels, now).length > 0,
      inhibitedBy(state, alert.labels, now).length > 0,
    ]
    return (
      !isResolved(alert, now) &&
      matchesAll(filter, alert.labels) &&
      (wants('silenced') || !isSilenced) &&
      (wants('inhibited') || !isInhibited) &&
      (wants('active') || isSilenced || isInhibited) &&
      receiversOf(state, alert).some((name) => receiver.matches(name))
    )
  }
}

const receiversOf = ({ config: { route } }: State, { labels }: Alert): string[] =>
  route ? matchAlertRoutes(route, labels).map((one) => one.receiver) : []

const alertsIn = (state: State, query: URLSearchParams, now: number): unknown[] =>
  [...state.alerts.values()]
    .filter(isWanted(state, query, now))
    .sort((a, b) => (a.fingerprint < b.fingerprint ? -1 : 1))
    .map((alert) => shownAlert(state, alert, now))

function shownAlert(state: State, alert: Alert, now: number): unknown {
  const { annotations, endsAt, fingerprint, startsAt, updatedAt, generatorURL, labels } = alert
  const [inhibited, silenced] = [inhibitedBy(state, labels, now), silencedBy(state, labels, now)]
  return {
    annotations,
    endsAt: isoTime(endsAt),
    fingerprint,
    receivers: receiversOf(state, alert).map((name) => ({ name })),
    startsAt: isoTime(startsAt),
    status: {
      inhibitedBy: inhibited,
      mutedBy: [],
      silencedBy: silenced,
      state: inhibited.length + silenced.length > 0 ? 'suppressed' : 'active',
    },
    updatedAt: isoTime(updatedAt),
    generatorURL,
    labels,
  }
}

function groupsIn(state: State, query: URLSearchParams, now: number): unknown[] {
  const { route } = state.config
  const places = route ? flattenRoutes(route) : []
  return [...state.groups.values()].flatMap((group) => {
    const alerts = [...group.alerts.values()].filter(isWanted(state, query, now))
    return alerts.length === 0
      ? []
      : [
          {
            alerts: alerts.map((alert) => shownAlert(state, alert, now)),
            labels: group.labels,
            receiver: { name: places[group.route]!.route.receiver },
          },
        ]
  })
}

const shownSilence = (silence: Silence, now: number): unknown => ({
  id: silence.id,
  status: { state: getSilenceState(silence, now) },
  updatedAt: isoTime(silence.updatedAt),
  comment: silence.comment,
  createdBy: silence.createdBy,
  startsAt: isoTime(silence.startsAt),
  endsAt: isoTime(silence.endsAt),
  matchers: silence.matchers.map(({ name, operator, value }) => ({
    isEqual: !operator.startsWith('!'),
    isRegex: operator.endsWith('~'),
    name,
    value,
  })),
})

function silenceNamed({ silences }: State, id: string, method: string, now: number): ServedResponse {
  const silence = silences.get(id) ?? refuse('silence not found', 404)
  if (method === 'GET') return json(shownSilence(silence, now))
  if (getSilenceState(silence, now) === 'expired') refuse('silence already expired', 500)
  Object.assign(silence, { endsAt: now, startsAt: Math.min(silence.startsAt, now), updatedAt: now })
  return { status: 200, type: 'application/json', body: '' }
}

function postSilence(io: ServerIo, { silences }: State, content: unknown): string {
  const { id = '', matchers, startsAt, endsAt, createdBy = '', comment = '' } = isRecord(content) ? content : {}
  const [from, to] = [
    timeIn(startsAt) ?? refuse('startsAt in body is required', 422),
    timeIn(endsAt) ?? refuse('endsAt in body is required', 422),
  ]
  const all = (Array.isArray(matchers) ? matchers : [])
    .filter(isRecord)
    .map(({ name, value, isRegex, isEqual }): AlertMatcher => ({
      name: String(name),
      operator: isRegex === true ? (isEqual === false ? '!~' : '=~') : isEqual === false ? '!=' : '=',
      value: String(value),
    }))
  if (to <= from) refuse('Failed to create silence: start time must be before end time')
  if (to < io.wall) refuse("Failed to create silence: end time can't be in the past")
  if (all.length === 0 || matchesAll(all, {}))
    refuse('invalid silence: at least one matcher must not match the empty string')
  if (id !== '' && !silences.has(String(id))) refuse('silence not found', 404)
  const silence: Silence = {
    id: String(id) || newId(io),
    matchers: all,
    startsAt: Math.max(from, io.wall),
    endsAt: to,
    updatedAt: io.wall,
    createdBy: String(createdBy),
    comment: String(comment),
  }
  silences.set(silence.id, silence)
  return silence.id
}

/** A UUID of version 4. */
function newId(io: ServerIo): string {
  const bytes = io.random(16).map((byte, i) => (i === 6 ? (byte & 0x0f) | 0x40 : i === 8 ? (byte & 0x3f) | 0x80 : byte))
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}
