import { collectorPorts, readCollector } from '../../../lab/collector/collector.ts'
import { MAX_EXPORT_BYTES } from '../../../protocols/otlp/decompress.ts'
import {
  callAnswered,
  callClosed,
  callConnected,
  callTimedOut,
  type CallTimeout,
  type CompletedCall,
} from '../../http/call.ts'
import { openRequests, respondLater, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { respondGrpcLater, serveGrpc } from '../otlp-grpc.ts'
import { receive, receiveGrpc, type ExportHandler } from '../otlp-receiver.ts'
import { readServerConfig } from '../../read-config.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { resumeExports, send, onExportResult, renderScrapePage, storedExports } from './exporters.ts'
import { log } from './log.ts'
import { flushProcessor, runPipelines } from './pipeline.ts'
import type { Alarm, Export, Sender, State } from './state.ts'

/** The OpenTelemetry Collector: takes what services export, and passes it on as its file says. */
export const collector: SimulatedServer<State> = {
  start(io, { name, argv, env: environment, image }, disk) {
    const { config, problems } = readServerConfig(io, name, argv, (service, container) =>
      readCollector(service, { ...container, environment, image }),
    )
    if (problems.length > 0)
      throw new ServerExit(
        problems
          .map(({ file, line, message }) => `Error: failed to get config: ${file}:${line}: ${message}`)
          .join('\n'),
      )
    for (const port of collectorPorts(config)) io.listen(port)
    log(io, 'info', 'Everything is ready. Begin running and processing data.')
    const state: State = {
      config,
      requests: new Map(),
      held: new Map(),
      exports: new Map(),
      nextExport: 1,
      senders: new Map(),
      calls: new Map(),
      shown: new Map(),
    }
    resumeExports(io, state, (disk as Export[] | null | undefined) ?? [])
    return state
  },
  opened: (_io, { requests }, fd) => {
    openRequests(requests, fd, MAX_EXPORT_BYTES)
  },
  data(io, state, fd, bytes) {
    const serveOn = isGrpc(io, state, fd) ? serveGrpc : serve
    if (!serveOn(io, state.requests, fd, bytes, (request) => answer(io, state, fd, request)))
      heard(io, state, callAnswered(io, state.calls, fd, bytes))
  },
  closed(io, state, fd) {
    if (!state.requests.delete(fd)) heard(io, state, callClosed(io, state.calls, fd))
  },
  connected: (io, state, fd, ok) => {
    heard(io, state, callConnected(io, state.calls, fd, ok))
  },
  timer(io, state, what) {
    const alarm = what as Alarm | CallTimeout
    if ('late' in alarm) heard(io, state, callTimedOut(io, state.calls, alarm))
    else if ('again' in alarm) send(io, state, alarm.again)
    else flushProcessor(io, state, alarm)
  },
  disk: storedExports,
}

function heard(io: ServerIo, state: State, ended: CompletedCall<number> | null): void {
  if (!ended) return
  const fd = state.exports.get(ended.what)!.sender
  onExportResult(io, state, ended)
  const sender = fd === undefined ? undefined : state.senders.get(fd)
  if (fd === undefined || !sender || sender.open > 0) return
  state.senders.delete(fd)
  const response = received(io, state, fd, sender.request, () => sender.failure ?? {})
  const respond = isGrpc(io, state, fd) ? respondGrpcLater : respondLater
  if (response) respond(io, state.requests, fd, response, (next) => answer(io, state, fd, next))
}

const NOT_FOUND: ServedResponse = { status: 404, type: 'text/plain; charset=utf-8', body: '404 page not found\n' }

function answer(io: ServerIo, state: State, fd: number, request: ServedRequest): ServedResponse | null | 'later' {
  const port = io.portOf(fd)
  const { receivers, exporters, health } = state.config
  if (port === health?.port)
    return request.path === health.path
      ? { status: 200, type: 'application/json', body: '{"status":"Server available"}' }
      : NOT_FOUND
  const exporter = Object.entries(exporters).find(([, one]) => one.type === 'prometheus' && one.port === port)
  if (exporter?.[1].type === 'prometheus')
    return request.path === '/metrics'
      ? {
          status: 200,
          type: 'text/plain; version=0.0.4; charset=utf-8',
          body: renderScrapePage(io, state, exporter[0], exporter[1]),
        }
      : NOT_FOUND
  const [name] = Object.entries(receivers).find(([, one]) => one.http === port || one.grpc === port)!
  const sender: Sender = { request, open: 0, failure: null }
  state.senders.set(fd, sender)
  const response = received(io, state, fd, request, (signal, items) => {
    const message = runPipelines(io, state, name, signal, items, fd)
    if (message !== '') sender.failure = { refused: 503, message }
    return sender.failure ?? {}
  })
  if (sender.open > 0) return 'later'
  state.senders.delete(fd)
  return response
}

const isGrpc = (io: ServerIo, { config }: State, fd: number): boolean =>
  Object.values(config.receivers).some(({ grpc }) => grpc === io.portOf(fd))

function received(
  io: ServerIo,
  state: State,
  fd: number,
  request: ServedRequest,
  take: ExportHandler,
): ServedResponse | null {
  return isGrpc(io, state, fd) ? receiveGrpc(request, take) : (receive(request, take) ?? NOT_FOUND)
}
