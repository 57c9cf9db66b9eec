import type { SourceProblem } from '../../../contract/lab.ts'
import type { AlertmanagerConfig } from '../../../contract/alertmanager.ts'
import { readAlertmanager } from '../../../lab/alertmanager/config.ts'
import {
  callAnswered,
  callClosed,
  callConnected,
  callTimedOut,
  type CallTimeout,
  type CompletedCall,
} from '../../http/call.ts'
import { openRequests, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { readServerConfig } from '../../read-config.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { answerApi } from './api.ts'
import { onDeliveryResult, retry, type RetryDue } from './deliver.ts'
import { flushGroup, takeAlert, type GroupDue } from './dispatch.ts'
import type { Delivery, Disk, State } from './state.ts'

/**
 * Alertmanager: groups alerts, holds back those that are silenced or inhibited, and sends the others to webhooks in the
 * lab.
 */
export const alertmanager: SimulatedServer<State> = {
  start(io, { name, argv: command }, disk) {
    const { config, problems } = read(io, { name, command })
    if (problems.length > 0) throw new ServerExit(problems.map(lineOf).join('\n'))
    io.listen(config.port)
    io.log(`level=INFO msg="Listening on" address=[::]:${config.port}`)
    const { log, silences } = (disk as Disk | null | undefined) ?? { log: new Map(), silences: new Map() }
    return {
      name,
      command,
      config,
      alerts: new Map(),
      groups: new Map(),
      log,
      silences,
      flushes: new Map(),
      nextFlush: 0,
      requests: new Map(),
      calls: new Map(),
    }
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd),
  data(io, state, fd, bytes) {
    if (!serve(io, state.requests, fd, bytes, (request) => answer(io, state, request)))
      after(io, state, callAnswered(io, state.calls, fd, bytes))
  },
  closed(io, state, fd) {
    if (!state.requests.delete(fd)) after(io, state, callClosed(io, state.calls, fd))
  },
  connected: (io, state, fd, ok) => after(io, state, callConnected(io, state.calls, fd, ok)),
  timer(io, state, what) {
    const due = what as GroupDue | RetryDue | CallTimeout
    if ('group' in due) flushGroup(io, state, due)
    else if ('retry' in due) retry(io, state, due)
    else after(io, state, callTimedOut(io, state.calls, due))
  },
  disk: ({ log, silences }) => ({ log, silences }) satisfies Disk,
}

function after(io: ServerIo, state: State, ended: CompletedCall<Delivery> | null): void {
  if (ended) onDeliveryResult(io, state, ended)
}

const read = (
  io: ServerIo,
  { name, command }: Pick<State, 'name' | 'command'>,
): { config: AlertmanagerConfig; problems: SourceProblem[] } => readServerConfig(io, name, command, readAlertmanager)
const lineOf = ({ file, line, message }: SourceProblem): string =>
  `level=ERROR component=configuration msg="Loading configuration file failed" err=${JSON.stringify(`${file}:${line}: ${message}`)}`

const PLAIN = 'text/plain; charset=utf-8'

function answer(io: ServerIo, state: State, request: ServedRequest): ServedResponse {
  const { path, method } = request
  if (path === '/-/healthy' || path === '/-/ready') return { status: 200, type: PLAIN, body: 'OK' }
  if (path === '/-/reload')
    return method === 'POST' ? reload(io, state) : { status: 405, type: PLAIN, body: 'Method Not Allowed\n' }
  if (path === '/metrics')
    return {
      status: 200,
      type: `${PLAIN}; version=0.0.4`,
      body: `# TYPE alertmanager_alerts gauge\nalertmanager_alerts ${state.alerts.size}\n`,
    }
  if (path.startsWith('/api/v2/')) return answerApi(io, state, request)
  return { status: 404, type: PLAIN, body: "A lab's Alertmanager has no pages, only the API: /api/v2/alerts\n" }
}

/** Reads the file again. Alerts are grouped anew by its routes. */
function reload(io: ServerIo, state: State): ServedResponse {
  const { config, problems } = read(io, state)
  const [first] = problems
  for (const problem of problems) io.log(lineOf(problem))
  if (first)
    return {
      status: 500,
      type: PLAIN,
      body: `failed to reload config: ${first.file}:${first.line}: ${first.message}\n`,
    }
  state.config = config
  for (const { timer } of state.groups.values()) io.cancel(timer)
  state.groups.clear()
  for (const alert of state.alerts.values()) takeAlert(io, state, alert)
  return { status: 200, type: PLAIN, body: '' }
}
