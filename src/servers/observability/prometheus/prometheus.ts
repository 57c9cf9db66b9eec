import { readPrometheus } from '../../../lab/prometheus/config.ts'
import type { StoredSeries } from '../../../protocols/promql/store.ts'
import { callAnswered, callClosed, callConnected, callTimedOut, type CallTimeout } from '../../http/call.ts'
import { openRequests, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { decodeUtf8 } from '../../payload.ts'
import { readServerConfig } from '../../read-config.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { replyTo } from './api.ts'
import { applyConfig, applyTargets } from './configure.ts'
import { lookUpNames, takeAddresses, type DiscoveryDue } from './discover.ts'
import { alertsSent } from './notify.ts'
import { evaluateRules, type RulesDue } from './rules.ts'
import { sendScrapeRequest, beginScrape, onScrapeClosed, readMetrics, timeOut, type Alarm } from './scrape.ts'
import type { State } from './state.ts'
import { countLoggedSamples } from './log-samples.ts'

/**
 * Prometheus: scrapes the lab's services over the simulated network, evaluates its rules, and answers PromQL over its
 * HTTP API. Its data survives a restart.
 */
export const prometheus: SimulatedServer<State> = {
  start(io, { name, argv: command, image }, disk) {
    const { config, problems } = readServerConfig(io, name, command, (service, container) =>
      readPrometheus(service, { ...container, image }),
    )
    if (problems.length > 0)
      throw new ServerExit(
        problems
          .map(
            (problem) =>
              `level=ERROR msg="Error loading config" err=${JSON.stringify(`${problem.file}:${problem.line}: ${problem.message}`)}`,
          )
          .join('\n'),
      )
    io.listen(config.port)
    io.log('level=INFO msg="Server is ready to receive web requests."')
    const series = (disk as State['series'] | undefined) ?? new Map<string, StoredSeries>()
    const state: State = {
      name,
      command,
      config,
      series,
      told: countLoggedSamples(series),
      targets: new Map(),
      nextTarget: 0,
      discoveries: [],
      groups: new Map(),
      recipients: [],
      scrapes: new Map(),
      requests: new Map(),
      calls: new Map(),
    }
    applyConfig(io, state, config)
    return state
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd),
  data(io, state, fd, bytes) {
    if (serve(io, state.requests, fd, bytes, (request) => answer(io, state, request))) return
    const ended = callAnswered(io, state.calls, fd, bytes)
    if (ended) alertsSent(io, state, ended)
    else readMetrics(io, state, fd, bytes)
  },
  closed(io, state, fd) {
    if (state.requests.delete(fd)) return
    const ended = callClosed(io, state.calls, fd)
    if (ended) alertsSent(io, state, ended)
    else onScrapeClosed(io, state, fd)
  },
  found(io, state, lookup, addresses) {
    if (takeAddresses(state, lookup, addresses)) applyTargets(io, state)
  },
  connected(io, state, fd, ok) {
    const ended = callConnected(io, state.calls, fd, ok)
    if (ended) alertsSent(io, state, ended)
    else sendScrapeRequest(io, state, fd, ok)
  },
  timer(io, state, what) {
    const alarm = what as Alarm | DiscoveryDue | RulesDue | CallTimeout
    if ('scrape' in alarm) beginScrape(io, state, alarm.scrape)
    else if ('discovery' in alarm) lookUpNames(io, state, alarm)
    else if ('rules' in alarm) evaluateRules(io, state, alarm)
    else if ('timeout' in alarm) timeOut(io, state, alarm)
    else {
      const ended = callTimedOut(io, state.calls, alarm)
      if (ended) alertsSent(io, state, ended)
    }
  },
  disk: ({ series }) => series,
}

const PLAIN = 'text/plain; charset=utf-8'

function answer(io: ServerIo, state: State, { method, path, query, headers, body }: ServedRequest): ServedResponse {
  if (path === '/-/reload') return reload(io, state, method)
  if (!/^(GET|HEAD|POST)$/.test(method)) return { status: 405, type: PLAIN, body: 'Method Not Allowed\n' }
  const isForm = headers.some(
    ([name, value]) => name.toLowerCase() === 'content-type' && value.startsWith('application/x-www-form-urlencoded'),
  )
  return replyTo(io, state, path, isForm ? new URLSearchParams(`${query}&${decodeUtf8(body)}`) : query)
}

/** Reads the files again. Where they have a mistake, the old configuration stays. */
function reload(io: ServerIo, state: State, method: string): ServedResponse {
  if (!/^(POST|PUT)$/.test(method)) return { status: 405, type: PLAIN, body: 'Only POST or PUT requests allowed' }
  if (!state.config.lifecycle) return { status: 403, type: PLAIN, body: 'Lifecycle API is not enabled.' }
  const { config, problems } = readServerConfig(io, state.name, state.command, readPrometheus)
  for (const { file, line, message } of problems)
    io.log(`level=ERROR msg="loading groups failed" err=${JSON.stringify(`${file}:${line}: ${message}`)}`)
  const first = problems[0]
  if (first)
    return {
      status: 500,
      type: PLAIN,
      body: `failed to reload config: ${first.file}:${first.line}: ${first.message}\n`,
    }
  applyConfig(io, state, { ...config, version: state.config.version })
  io.log('level=INFO msg="Completed loading of configuration file"')
  return { status: 200, type: PLAIN, body: '' }
}
