import { msToNs, SECOND } from '../../../lib/time.ts'
import { Labels, NAME } from '../../../protocols/promql/labels.ts'
import type { ScrapeTarget } from '../../../contract/prometheus.ts'
import { relabel } from '../../../protocols/rules/relabel.ts'
import { advance, bodyText, finish, httpDecoder } from '../../../protocols/http/decoder.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import { TOO_MANY_SERIES } from '../../../protocols/rules/context.ts'
import { explainOnce } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import { parseExposedLabels, detectScrapeFormat, readExposition, type ExposedSample } from './exposition.ts'
import type { Scrape, State } from './state.ts'
import { logSamples } from './log-samples.ts'
import { Store } from '../../../protocols/promql/store.ts'

/** The most bytes to read from a response. */
const MAX_BODY = 10 * 1024 * 1024
const MAX_REDIRECTIONS = 10
/** The series that each scrape adds of its own. */
const REPORTS = [
  'up',
  'scrape_duration_seconds',
  'scrape_samples_scraped',
  'scrape_samples_post_metric_relabeling',
  'scrape_series_added',
] as const
const encoder = new TextEncoder()

/** Timers: `scrape` is the number of a target. `timeout` belongs to the scrape that began at `begun`. */
export type Alarm = { scrape: number } | { timeout: number; begun: number }

/** Begins a scrape and schedules the next one after the target's interval. */
export function beginScrape(io: ServerIo, state: State, index: number): void {
  const target = state.targets.get(index)?.target
  // The configuration no longer has it.
  if (!target) return
  const alarm = (after: number, what: Alarm): number => io.at(io.now + msToNs(after), what)
  alarm(target.interval, { scrape: index })
  const timer = alarm(target.timeout, { timeout: index, begun: io.now })
  connect(io, state, {
    target: index,
    started: io.wall,
    begun: io.now,
    timer,
    url: buildScrapeUrl(target),
    redirections: 0,
  })
}

/** Ends the series of a target that is no longer scraped. */
export function forgetTarget(io: ServerIo, state: State, index: number): void {
  const store = new Store(state.series)
  const { known, target } = state.targets.get(index)!
  for (const key of known.values()) store.appendTo(key, io.wall, null)
  for (const name of REPORTS) store.append(Labels.of([[NAME, name], ...Object.entries(target.labels)]), io.wall, null)
  for (const [fd, scrape] of state.scrapes) {
    if (scrape.target !== index) continue
    io.cancel(scrape.timer)
    io.close(fd)
    state.scrapes.delete(fd)
  }
  state.targets.delete(index)
}

function connect(io: ServerIo, state: State, scrape: Omit<Scrape, 'response'>): void {
  const { hostname, port } = new URL(scrape.url)
  state.scrapes.set(io.connect(hostname, Number(port || 80)), {
    ...scrape,
    response: httpDecoder('response', MAX_BODY),
  })
}

export function timeOut(io: ServerIo, state: State, { timeout, begun }: { timeout: number; begun: number }): void {
  const late = [...state.scrapes].find(([, scrape]) => scrape.target === timeout && scrape.begun === begun)
  if (late) endScrape(io, state, late[0], 'context deadline exceeded')
}

export function sendScrapeRequest(io: ServerIo, state: State, fd: number, isConnected: boolean): void {
  const scrape = state.scrapes.get(fd)
  if (!scrape) return
  if (!isConnected)
    return endScrape(io, state, fd, `Get "${scrape.url}": dial tcp: connection refused, or no such host`)
  const { host, pathname, search } = new URL(scrape.url)
  io.send(
    fd,
    encoder.encode(
      [
        `GET ${pathname}${search} HTTP/1.1`,
        `Host: ${host}`,
        'User-Agent: Prometheus/3.0.0',
        'Accept: text/plain;version=0.0.4;q=0.5,*/*;q=0.1',
        `X-Prometheus-Scrape-Timeout-Seconds: ${state.targets.get(scrape.target)!.target.timeout / 1000}`,
        '',
        '',
      ].join('\r\n'),
    ),
  )
}

export function readMetrics(io: ServerIo, state: State, fd: number, bytes: Uint8Array): void {
  const scrape = state.scrapes.get(fd)
  if (!scrape) return
  for (
    let met = advance(scrape.response, bytes, 0, io.now, 'GET');
    met !== null;
    met = advance(scrape.response, bytes, scrape.response.offset, io.now, 'GET')
  ) {
    if (met === 'end') return answered(io, state, fd, scrape)
    if (met === 'off') return endScrape(io, state, fd, 'the answer is no HTTP/1.1')
  }
}

/** Handles the end of a connection, which may be the end of the body. */
export function onScrapeClosed(io: ServerIo, state: State, fd: number): void {
  const scrape = state.scrapes.get(fd)
  if (!scrape) return
  if (finish(scrape.response) === 'end') answered(io, state, fd, scrape)
  else endScrape(io, state, fd, 'unexpected EOF')
}

function answered(io: ServerIo, state: State, fd: number, { response, ...scrape }: Scrape): void {
  const { status, headers } = response.head!
  const location = headers.find(([name]) => name.toLowerCase() === 'location')?.[1]
  const next = location !== undefined && /^30[12378]$/.test(String(status)) ? URL.parse(location, scrape.url) : null
  // An application mounted at /metrics redirects to /metrics/.
  if (next?.protocol === 'http:' && scrape.redirections < MAX_REDIRECTIONS) {
    state.scrapes.delete(fd)
    io.close(fd)
    return connect(io, state, { ...scrape, url: next.href, redirections: scrape.redirections + 1 })
  }
  const { text, size } = bodyText(response)
  if (status !== 200 || size > MAX_BODY)
    return endScrape(
      io,
      state,
      fd,
      status === 200 ? 'body size limit exceeded' : `server returned HTTP status ${status}`,
    )
  const { job, fallbackFormat } = state.targets.get(scrape.target)!.target
  const isLenient = state.config.version === 2 || size === 0
  const format = detectScrapeFormat(getHeader({ headers }, 'content-type') ?? '', isLenient ? 'text' : fallbackFormat)
  const exposed = readExposition(text, typeof format === 'string' ? format : 'text')
  if (typeof format !== 'string') {
    if (typeof exposed !== 'string') explainOnce(io, state, 'scrape', wrongType(job))
    endScrape(io, state, fd, format.error)
  } else if (typeof exposed === 'string') endScrape(io, state, fd, exposed)
  else endScrape(io, state, fd, '', exposed)
}

const wrongType = (job: string): string =>
  `Prometheus 3 refuses the metrics of the job ${job}, because their Content-Type is missing or unknown. Return them with media_type=CONTENT_TYPE_LATEST, or add \`fallback_scrape_protocol: PrometheusText0.0.4\` to the job.`

/** The labels of the series that the last scrape did not have, by the target's text; null if relabelling drops one. */
function newSeries(state: State, index: number, exposed: readonly ExposedSample[]): Map<string, Labels | null> {
  const { known, target } = state.targets.get(index)!
  const isNormalised = state.config.version !== 2
  return new Map(
    exposed
      .filter(({ series }) => !known.has(series))
      .map(({ series, bound }) => [
        series,
        relabel(labelled(parseExposedLabels(series, isNormalised ? bound : undefined), target), target.relabelling),
      ]),
  )
}

/**
 * Stores the samples of a scrape and the data about the scrape itself. Series of the previous scrape that are missing
 * now have ended.
 */
function endScrape(
  io: ServerIo,
  state: State,
  fd: number,
  failure: string,
  exposed: readonly ExposedSample[] = [],
): void {
  const { target: index, started, begun, timer } = state.scrapes.get(fd)!
  state.scrapes.delete(fd)
  io.cancel(timer)
  const before = state.targets.get(index)!
  const { target } = before
  const store = new Store(state.series)
  const known = new Map<string, string>()
  const fresh = newSeries(state, index, exposed)
  const fits = store.hasRoomFor([...fresh.values()].filter((labels) => labels !== null))
  if (!fits) explainOnce(io, state, 'limit', `A scrape of the job ${target.job} has failed. ${TOO_MANY_SERIES}`)
  const error = fits ? failure : 'sample limit exceeded'
  let kept = 0
  for (const { series, value, time } of fits ? exposed : []) {
    const key = before.known.get(series) ?? known.get(series)
    const labels = fresh.get(series)
    if (key === undefined && !labels) continue
    kept++
    if (key === undefined) known.set(series, store.append(labels!, time ?? started, value))
    else {
      store.appendTo(key, time ?? started, value)
      known.set(series, key)
    }
    // A sample with its own timestamp does not end with the target.
    if (time !== null) known.delete(series)
  }
  const still = new Set(known.values())
  for (const key of before.known.values()) if (!still.has(key)) store.appendTo(key, started, null)
  const seconds = (io.now - begun) / SECOND
  const added = [...known.keys()].filter((series) => !before.known.has(series)).length
  const report: Record<(typeof REPORTS)[number], number> = {
    up: error === '' ? 1 : 0,
    scrape_duration_seconds: seconds,
    scrape_samples_scraped: exposed.length,
    scrape_samples_post_metric_relabeling: kept,
    scrape_series_added: added,
  }
  for (const [name, value] of Object.entries(report))
    store.append(Labels.of([[NAME, name], ...Object.entries(target.labels)]), started, value)
  logSamples(io, state)
  io.close(fd)
  state.targets.set(index, { target, known, health: error === '' ? 'up' : 'down', error, scraped: started, seconds })
}

/** Adds the target's labels to a series. If the series has the same label, its own is kept as `exported_...`. */
function labelled(own: [string, string][], { labels, honorLabels }: ScrapeTarget): Labels {
  if (honorLabels) return Labels.of([...Object.entries(labels), ...own])
  return Labels.of([
    ...own.map(([name, value]): [string, string] => [Object.hasOwn(labels, name) ? `exported_${name}` : name, value]),
    ...Object.entries(labels),
  ])
}

export const buildScrapeUrl = ({ host, port, path, params }: ScrapeTarget): string =>
  `http://${host}:${port}${path}${params}`
