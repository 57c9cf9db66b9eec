import { gzipSync } from 'fflate'
import type { CollectorExporter } from '../../../contract/otel-collector.ts'
import { SERVER_LIMITS } from '../../../contract/limits.ts'
import { MS, msToNs, SECOND } from '../../../lib/time.ts'
import { formatExposition, toPrometheusSeries, type Translation } from '../../../protocols/otlp/prometheus.ts'
import {
  countRecords,
  buildExportMessage,
  writeExport,
  type Item,
  type Signal,
} from '../../../protocols/otlp/telemetry.ts'
import { jsonReplacer } from '../../../protocols/otlp/scalars.ts'
import { TOO_MANY_SERIES } from '../../../protocols/rules/context.ts'
import { explainOnce } from '../../explain-once.ts'
import { call, type CompletedCall } from '../../http/call.ts'
import { GRPC } from '../otlp-receiver.ts'
import { encodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import { debugText } from './debug.ts'
import { log } from './log.ts'
import type { Alarm, Export, Sender, State } from './state.ts'

/** Gives items to an exporter. Answers why it does not take them, or ''. `sender`: who can wait for the result. */
export function exportItems(
  io: ServerIo,
  state: State,
  name: string,
  signal: Signal,
  items: readonly Item[],
  sender?: number,
): string {
  const exporter = state.config.exporters[name]!
  switch (exporter.type) {
    case 'nop':
      return ''
    case 'debug':
      debugText(signal, items, exporter.verbosity).forEach((text, i) => {
        if (i === 0)
          log(io, 'info', text, { 'otelcol.component.id': name, 'otelcol.signal': signal, ...totalsOf(signal, items) })
        else io.log(text)
      })
      return ''
    case 'prometheus':
      if (signal === 'metrics') show(io, state, name, exporter, items as Item<'metrics'>[])
      return ''
    case 'otlp': {
      const own = [...state.exports.values()].filter((one) => one.exporter === name)
      const count = countRecords(items)
      if (own.length >= exporter.queue) {
        log(io, 'error', 'Exporting failed. Rejecting data.', {
          'otelcol.component.id': name,
          error: 'sending queue is full',
          rejected_items: count,
        })
        return 'sending queue is full'
      }
      const body = exporter.isJson
        ? encodeUtf8(JSON.stringify(buildExportMessage(signal, items), jsonReplacer))
        : writeExport(signal, items)
      const one: Export = { exporter: name, signal, body, count, begun: null, attempt: 0 }
      if (exporter.isSynchronous && sender !== undefined) {
        one.sender = sender
        state.senders.get(sender)!.open++
      }
      state.exports.set(state.nextExport++, one)
      sendWaiting(io, state, name)
      return ''
    }
  }
}

function totalsOf(signal: Signal, items: readonly Item[]): Record<string, number> {
  const resources = new Set(items.map(({ resource }) => resource)).size
  if (signal === 'traces') return { 'resource spans': resources, spans: items.length }
  return signal === 'logs'
    ? { 'resource logs': resources, 'log records': items.length }
    : { 'resource metrics': resources, metrics: items.length, 'data points': countRecords(items) }
}

type OtlpExporter = Extract<CollectorExporter, { type: 'otlp' }>
const otlpExporter = (state: State, name: string): OtlpExporter => state.config.exporters[name] as OtlpExporter

/** The exports that are in a persistent queue. */
export const storedExports = (state: State): Export[] =>
  [...state.exports.values()].filter(({ exporter }) => otlpExporter(state, exporter).isPersistent)

/** Takes up what the previous start left in persistent queues. */
export function resumeExports(io: ServerIo, state: State, stored: readonly Export[]): void {
  const kept = stored.filter(
    ({ exporter }) => (state.config.exporters[exporter] as OtlpExporter | undefined)?.isPersistent,
  )
  for (const { exporter, signal, body, count } of kept)
    state.exports.set(state.nextExport++, { exporter, signal, body, count, begun: null, attempt: 0 })
  for (const name of new Set(kept.map(({ exporter }) => exporter))) sendWaiting(io, state, name)
}

function sendWaiting(io: ServerIo, state: State, name: string): void {
  const own = [...state.exports].filter(([, one]) => one.exporter === name)
  const free = otlpExporter(state, name).consumers - own.filter(([, { begun }]) => begun !== null).length
  for (const [id, one] of own.filter(([, { begun }]) => begun === null).slice(0, Math.max(0, free))) {
    one.begun = io.now
    send(io, state, id)
  }
}

/** One attempt of an export. */
export function send(io: ServerIo, state: State, id: number): void {
  const one = state.exports.get(id)
  if (!one) return
  const { urls, isGrpc, isJson, isGzip, headers, timeout } = otlpExporter(state, one.exporter)
  const type = isGrpc ? GRPC : isJson ? 'application/json' : 'application/x-protobuf'
  call(
    io,
    state.calls,
    {
      method: 'POST',
      url: urls[one.signal],
      timeout,
      body: isGzip ? gzipSync(one.body, { mtime: 0 }) : one.body,
      headers: {
        'User-Agent': 'OpenTelemetry Collector',
        'Content-Type': type,
        ...(isGzip ? { 'Content-Encoding': 'gzip' } : {}),
        ...headers,
      },
    },
    id,
  )
}

/** What may pass, by the specification of OTLP. */
const TRANSIENT = [429, 502, 503, 504]

/** An attempt has ended: the export is done, or tried again later, or given up. */
export function onExportResult(io: ServerIo, state: State, { what: id, outcome }: CompletedCall<number>): void {
  const one = state.exports.get(id)!
  const exporter = otlpExporter(state, one.exporter)
  if ('status' in outcome && outcome.status < 300) return finish(io, state, id, one)
  const error =
    'error' in outcome
      ? `failed to make an HTTP request: ${outcome.error}`
      : `error exporting items, request to ${exporter.urls[one.signal]} responded with HTTP Status Code ${outcome.status}`
  const giveUp = (why: string, refused: 500 | 503 = 503): void => {
    const sender = senderOf(state, one)
    if (sender) sender.failure ??= { refused, message: `${why}: ${error}` }
    log(io, 'error', 'Exporting failed. Dropping data.', {
      'otelcol.component.id': one.exporter,
      error: `${why}: ${error}`,
      dropped_items: one.count,
    })
    finish(io, state, id, one)
  }
  if ('status' in outcome && !TRANSIENT.includes(outcome.status))
    return giveUp('not retryable error: Permanent error', 500)
  if (exporter.retry === null) return giveUp('retrying is disabled')
  const { initial, interval, multiplier, spread, elapsed } = exporter.retry
  const usual = Math.min(interval, initial * multiplier ** one.attempt) * (1 + spread * (2 * io.dice() - 1))
  const asked =
    'headers' in outcome
      ? Number(outcome.headers.find(([name]) => name.toLowerCase() === 'retry-after')?.[1] ?? 0) * 1000
      : 0
  const wait = msToNs(Math.round(Math.max(usual, asked || 0)))
  if (elapsed > 0 && io.now + wait > one.begun! + msToNs(elapsed)) return giveUp('no more retries left')
  log(io, 'info', 'Exporting failed. Will retry the request after interval.', {
    'otelcol.component.id': one.exporter,
    error,
    interval: `${wait / SECOND}s`,
  })
  one.attempt++
  io.at(io.now + wait, { again: id } satisfies Alarm)
}

const senderOf = ({ senders }: State, { sender }: Export): Sender | undefined =>
  sender === undefined ? undefined : senders.get(sender)

function finish(io: ServerIo, state: State, id: number, one: Export): void {
  state.exports.delete(id)
  const sender = senderOf(state, one)
  if (sender) sender.open--
  sendWaiting(io, state, one.exporter)
}

type PrometheusExporter = Extract<CollectorExporter, { type: 'prometheus' }>

/** Keeps the latest value of each series for those who scrape them. */
function show(
  io: ServerIo,
  state: State,
  name: string,
  { namespace, withSuffixes, withResource, labels }: PrometheusExporter,
  items: readonly Item<'metrics'>[],
): void {
  const translation: Translation = {
    namespace,
    withSuffixes,
    withScope: true,
    isPromoted: () => withResource,
    repeatsIdentity: false,
  }
  const shown = state.shown.get(name) ?? new Map()
  state.shown.set(name, shown)
  for (const series of toPrometheusSeries(items, translation)) {
    const own = { ...labels, ...series.labels }
    const key = JSON.stringify(own)
    if (shown.has(key) || shown.size < SERVER_LIMITS.series) shown.set(key, { ...series, labels: own, since: io.now })
    else explainOnce(io, state, 'limit', `The exporter ${name} drops new series. ${TOO_MANY_SERIES}`)
  }
}

/** What Prometheus scrapes of an exporter. */
export function renderScrapePage(
  io: ServerIo,
  state: State,
  name: string,
  { expiry, withTimes }: PrometheusExporter,
): string {
  return formatExposition(
    [...(state.shown.get(name)?.values() ?? [])].filter(({ since }) => io.now - since <= expiry * MS),
    withTimes,
  )
}
