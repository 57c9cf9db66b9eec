import { relabel } from '../../../protocols/rules/relabel.ts'
import type { ActiveAlert } from '../../../protocols/rules/state.ts'
import { queryEscape } from '../../../protocols/rules/template/builtins.ts'
import { Labels } from '../../../protocols/promql/labels.ts'
import type { AlertmanagerAddress } from '../../../contract/prometheus.ts'
import { isoTime } from '../../../lib/calendar.ts'
import { call, type CompletedCall } from '../../http/call.ts'
import { encodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import type { Recipient, State } from './state.ts'

/** How many alerts wait for an Alertmanager, and how many it gets at a time. */
const QUEUE = 10_000
const BATCH = 256

/**
 * Sends alerts to all Alertmanagers. One that cannot be reached hears of them again when the rule is due, after a
 * minute. Source: Prometheus' notifier
 */
export function sendAlerts(io: ServerIo, state: State, alerts: readonly ActiveAlert[], expr: string): void {
  const { externalLabels, alertRelabelling, externalUrl } = state.config
  const posted = alerts.flatMap((alert) => {
    const labels = relabel(
      Labels.of([...Object.entries(externalLabels), ...Object.entries(alert.labels)]),
      alertRelabelling,
    )
    return labels === null
      ? []
      : [
          {
            labels: Object.fromEntries(labels.entries),
            annotations: alert.annotations,
            startsAt: isoTime(alert.firedAt!),
            endsAt: isoTime(alert.resolvedAt ?? alert.validUntil!),
            generatorURL: `${externalUrl}/graph?g0.expr=${queryEscape(expr.trim())}&g0.tab=1`,
          },
        ]
  })
  for (const recipient of state.recipients) {
    recipient.queue = [...recipient.queue, ...posted].slice(-QUEUE)
    sendNext(io, state, recipient)
  }
}

export const alertmanagerUrl = ({ host, port, path }: AlertmanagerAddress): string => `http://${host}:${port}${path}`

function sendNext(io: ServerIo, state: State, recipient: Recipient): void {
  const { address, queue, isBusy } = recipient
  if (isBusy || queue.length === 0) return
  recipient.isBusy = true
  const url = alertmanagerUrl(address)
  const body = encodeUtf8(JSON.stringify(queue.splice(0, BATCH)))
  call(
    io,
    state.calls,
    {
      method: 'POST',
      url,
      headers: { 'User-Agent': 'Prometheus/3.0.0', 'Content-Type': 'application/json' },
      body,
      timeout: address.timeout,
    },
    url,
  )
}

/** An Alertmanager has answered, or cannot be reached. */
export function alertsSent(io: ServerIo, state: State, { what: url, outcome }: CompletedCall<string>): void {
  const problem =
    'error' in outcome
      ? outcome.error
      : Math.floor(outcome.status / 100) === 2
        ? null
        : `bad response status ${outcome.status}`
  if (problem !== null)
    io.log(
      `level=ERROR component=notifier alertmanager=${url} msg="Error sending alerts" err=${JSON.stringify(problem)}`,
    )
  const recipient = state.recipients.find(({ address }) => alertmanagerUrl(address) === url)
  if (!recipient) return
  recipient.isBusy = false
  sendNext(io, state, recipient)
}
