import type { AlertFact } from '../../contract/alerts.ts'
import type { FunctionEventKind, Outcome } from '../../contract/functions.ts'
import type { WorldCommand } from '../../contract/commands.ts'
import type { EventOf, LabEvent } from '../../contract/events.ts'
import { statusWord } from './response-status.ts'
import type { SocketAct } from '../../contract/sockets.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import { plural } from '../../lib/plural.ts'
import { busText } from './bus/event-text.ts'
import { faultName, faultText, scopeText } from './fault-text.ts'
import { bytesText, countText, durationText, msText, whoText, withSeconds } from './units.ts'

/** The beginnings of descriptions that only repeat the event's kind. Narrow rows hide them. */
export const KIND_PREFIXES: Partial<Record<LabEvent['kind'], string>> = {
  'process.blocked': 'event loop blocked ',
  'process.unhealthy': 'unhealthy: ',
}

export function commandText(command: WorldCommand): string {
  switch (command.type) {
    case 'http':
      return `send ${command.request.method} ${command.request.url}`
    case 'arm':
      return `inject ${faultText(command.spec)} on ${scopeText(command.scope, command.spec.type)}`
    case 'clear':
      return `clear ${faultName(command.id)}`
    case 'crash':
      return `crash ${command.process}${command.unsent === true ? ' before its next step has sent anything' : ''}`
    case 'stop':
      return `stop ${command.process}`
    case 'delay':
      return `delay connection ${command.conn} by ${command.ns / 1e6} ms`
    case 'eval':
      return `evaluate ${firstLine(command.code)} in ${command.process}`
    case 'breakpoints':
      return 'set the breakpoints'
    case 'publish':
      return `publish to ${command.message.channel} on ${command.process}`
    case 'replay':
      return `replay ${command.from.channel} for ${command.from.queue} from ${command.from.offset}`
    case 'query':
      return `query ${command.database === undefined ? '' : `${command.database} on `}${command.process}: ${firstLine(command.sql)}`
    case 'cancel':
      return `cancel the query to ${command.process}`
    case 'socket':
      return socketText(command.socket, command.act)
    case 'restart':
      return `restart ${command.process}${command.files ? ' with edited files' : ''}`
    case 'kubectl':
      return kubectlLine(command.args)
  }
}

function socketText(socket: number, act: SocketAct): string {
  const name = `live connection ${socket}`
  switch (act.kind) {
    case 'connect':
      return `${name} to ${act.host}:${act.port}`
    case 'send':
      return `${name} sends ${bytesText(Math.floor((act.bytes.replace(/=+$/, '').length * 3) / 4))}`
    case 'end':
      return `${name} has finished sending`
    case 'close':
      return `${name} closes`
    case 'reset':
      return `${name} is reset`
    case 'pause':
      return `${name} stops reading`
    case 'resume':
      return `${name} reads again`
  }
}

/** Describes an event in one line for people. */
export const describeEvent = (event: LabEvent): string => withSeconds(wordsOf(event))

function wordsOf(event: LabEvent): string {
  switch (event.kind) {
    case 'run.start':
      return `run of ${event.lab} started with seed ${event.seed}`
    case 'run.end':
      return `run ended: ${event.reason}${event.detail ? `, ${event.detail}` : ''}`
    case 'command':
      return commandText(event.command)
    case 'note':
      return event.text
    case 'process.start':
      return `started${event.generation > 1 ? ` again (start ${event.generation})` : ''}: ${event.command}`
    case 'process.ready':
      return `ready on port ${event.port}`
    case 'process.healthy':
      return 'healthy'
    case 'process.unhealthy':
      return `${KIND_PREFIXES[event.kind]}${event.detail}`
    case 'process.exit':
      return `${exitWord(event.cause)} with code ${event.code}${event.detail ? `: ${event.detail}` : ''}`
    case 'stdout':
    case 'stderr':
      return firstLine(event.text)
    case 'problem':
      return `${event.message}${event.file ? ` (${event.file}${event.line ? `:${event.line}` : ''})` : ''}`
    case 'eval':
      return event.outcome === 'more' ? 'the code continues' : firstLine(event.text) || 'done'
    case 'process.blocked':
      return `${KIND_PREFIXES[event.kind]}for ${durationText(event.t - event.since)} by ${event.what}${event.file ? ` (${event.file}${event.line ? `:${event.line}` : ''})` : ''}`
    case 'process.breakpoint':
      return `reached a breakpoint at ${event.file}:${event.line}`
    case 'process.fallible':
      return `${event.call}${event.file && ` at ${event.file}:${event.line}`} ${event.error ? `raised ${event.error}` : 'could have failed'}`
    case 'thread.switch':
      return `a thread was interrupted at ${event.file}:${event.line}${event.other && `, while another ran ${event.other}`}`
    case 'net.listen':
      return `listens on port ${event.port}`
    case 'net.unlisten':
      return `no longer listens on port ${event.port}`
    case 'net.connect':
      return `connects to ${event.to}:${event.port}`
    case 'net.established':
      return `is connected to ${event.to}:${event.port}`
    case 'net.refused':
      return `was refused by ${event.to}:${event.port}${event.detail ? `: ${event.detail}` : ''}`
    case 'net.close':
      return `connection from ${whoText(event.from)} to ${event.to} closed`
    case 'net.reset':
      return `connection with ${whoText(event.from)} reset${event.detail ? `: ${event.detail}` : ''}`
    case 'net.tls':
      return event.ok
        ? `${whoText(event.from)} uses ${event.version} with ${event.to}`
        : `TLS from ${whoText(event.from)} to ${event.to}: ${event.detail}`
    case 'net.retransmit':
      return `${whoText(event.from)} retransmits to ${event.to} (attempt ${event.attempt})`
    case 'dns':
      return event.ok ? `looked up ${event.name}` : `no such host: ${event.name}`
    case 'http.request':
      return `${event.method} ${event.path} to ${event.to}${size(event.body.size)}`
    case 'http.response':
      return `${statusWord(event)} to ${whoText(event.from)}${size(event.body.size)}${event.fault ? `, from ${faultName(event.fault)}` : ''}`
    case 'http.failed':
      return `no response from ${event.to}: ${event.error}`
    case 'client.failed':
      return `request ${event.request} failed: ${event.error}`
    case 'world.request':
      return `calls the outside world: ${event.method} ${event.url}`
    case 'world.response':
      return `the outside world returned ${event.status}`
    case 'world.missing':
      return `no response to ${event.method} ${event.url}: ${event.detail}`
    case 'bus.produce':
    case 'bus.deliver':
    case 'bus.ack':
    case 'bus.requeue':
    case 'bus.dead':
    case 'bus.drop':
    case 'bus.channel':
    case 'bus.group':
    case 'bus.leader':
    case 'bus.error':
      return busText(event)
    case 'alert.pending':
      return `alert ${event.alert} is pending${alertText(event)}`
    case 'alert.firing':
      return `alert ${event.alert} is firing${alertText(event)}`
    case 'alert.inactive':
      return `alert ${event.alert} is resolved${alertText(event)}`
    case 'function.settings':
    case 'function.request':
    case 'function.start':
    case 'function.end':
    case 'function.throttled':
    case 'function.retry':
    case 'function.dropped':
    case 'function.environment':
      return functionText(event)
    case 'model.run':
      return modelText(event)
    case 'query.answer':
      return answerText(event)
    case 'db.connect':
      return `${event.client} connected as ${event.user} to database ${event.database}`
    case 'db.disconnect':
      return event.error === undefined
        ? `${event.client} disconnected`
        : `connection from ${event.client} ended: ${event.error}`
    case 'db.statement':
      return `${firstLine(event.text)} from ${event.client} ${event.error === undefined ? `took ${msText(event.durationMs)}` : `failed: ${event.error}`}`
    case 'db.wait':
      return `${firstLine(event.text)} from ${event.client} waits for ${event.lock}`
    case 'cluster.pod':
      return podText(event)
    case 'cluster.rollout':
      return `rollout of ${event.deployment} to revision ${event.revision} (${event.image}) ${ROLLOUT_WORDS[event.state]}`
    case 'cluster.services':
      return `Services: ${event.services.flatMap(({ name, ports }) => ports.map((port) => `${name}:${port}`)).join(', ') || 'none'}`
    case 'cluster.endpoints':
      return `Service ${event.service} sends new connections to ${event.pods.join(', ') || 'no pod'}`
    case 'cluster.event':
      return `${event.reason}${event.process === '' ? ` ${event.object}` : ''}: ${event.message}`
    case 'kubectl':
      return firstLine(event.stderr || event.stdout) || `kubectl exited with code ${event.code ?? 0}`
    case 'fault.arm':
      return `injected ${faultText(event.spec)} on ${scopeText(event.scope, event.spec.type)}${event.chosen ? `: ${event.chosen.join(', ')}` : ''}`
    case 'fault.clear':
      return event.reason === 'duration' ? `${faultName(event.id)} expired` : `${faultName(event.id)} cleared`
    case 'fault.hit':
      return `${event.effect} by ${faultName(event.id)}`
  }
}

function podText({ status, ready, restarts }: EventOf<'cluster.pod'>): string {
  if (status === 'Deleted') return 'deleted'
  const readiness = status === 'Running' ? (ready ? ', ready' : ', not ready') : ''
  return `${status}${readiness}${restarts > 0 ? `, ${plural(restarts, 'restart')}` : ''}`
}
const ROLLOUT_WORDS = { started: 'has begun', complete: 'is complete', stalled: 'has exceeded its progress deadline' }

function functionText(event: Extract<LabEvent, { kind: FunctionEventKind }>): string {
  switch (event.kind) {
    case 'function.settings':
      return `runs with ${event.memoryMb} MB${event.provisioned ? ` and ${event.provisioned} provisioned environments` : ''}`
    case 'function.request':
      return `${event.how === 'request' ? 'call' : 'event'} ${event.id}${event.from === undefined ? '' : ` from ${whoText(event.from)}`}`
    case 'function.start':
      return `${event.environment} works on ${event.id}${event.initMs === undefined ? '' : `, after a cold start of ${msText(event.initMs)}`}`
    case 'function.end':
      return `${event.id} ${END_WORDS[event.outcome]} after ${msText(event.durationMs)}, billed ${msText(event.billedMs)}${event.error === undefined ? '' : `: ${event.error}`}`
    case 'function.throttled':
      return `${event.id} was throttled: ${event.reason}`
    case 'function.retry':
      return `${event.id} will be retried in ${durationText(event.at - event.t)}, after ${plural(event.attempt, 'attempt')}`
    case 'function.dropped':
      return `${event.id} was abandoned: ${event.reason}${event.to === undefined ? '' : `; it went to ${event.to}`}`
    case 'function.environment':
      return `${event.environment} ${ENVIRONMENT_WORDS[event.state]}`
  }
}
const ENVIRONMENT_WORDS = { starting: 'is starting', ready: 'is ready', gone: 'has ended' }
const END_WORDS: Record<Outcome, string> = {
  ok: 'succeeded',
  error: 'failed',
  timeout: 'timed out',
  exit: 'ended with its environment',
  memory: 'ran out of memory',
}

function modelText({ model, version, rows, outputs, durationMs, error }: EventOf<'model.run'>): string {
  const name = `model ${model}${version === '' ? '' : ` ${version}`}`
  if (error !== undefined) return `${name} failed: ${firstLine(error)}`
  const first = outputs.map(({ values }) => values[0]).find((value) => value !== undefined && value !== null)
  return `${name} predicted ${rows === 1 && first !== undefined ? first : countText(rows, 'row')} in ${msText(durationMs)}`
}

function answerText({ error, results }: EventOf<'query.answer'>): string {
  if (error !== null) return `query failed: ${firstLine(error.message)}${error.code === '' ? '' : ` (${error.code})`}`
  return `answered a query: ${results.map(({ tag }) => tag).join(', ') || 'nothing'}`
}

/** What an alert is about: its labels but for its own name. */
function alertText({ labels }: AlertFact): string {
  const others = Object.entries(labels).filter(([name]) => name !== 'alertname')
  return others.length === 0 ? '' : ` for ${others.map(([name, value]) => `${name}="${value}"`).join(', ')}`
}

const size = (bytes: number) => (bytes > 0 ? ` (${bytesText(bytes)})` : '')

const firstLine = (text: string) => {
  const line = text.split('\n').find((l) => l.trim() !== '') ?? ''
  return line.length > 200 ? `${line.slice(0, 199)}\u2026` : line
}

function exitWord(cause: string): string {
  return cause === 'crash'
    ? 'crashed'
    : cause === 'stop'
      ? 'stopped'
      : cause === 'limit'
        ? 'ended by a limit'
        : 'exited'
}
