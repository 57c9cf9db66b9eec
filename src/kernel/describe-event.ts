import type { ProcessInput } from '../contract/process.ts'
import type { Kernel } from './kernel.ts'
import { otherSide, type Conn, type Segment, type Side } from './net/connection-state.ts'
import type { KernelEvent } from './state.ts'

/** Describes the next kernel event in a line, for someone who steps through a run: "payments received 312 B". */
export function describeKernelEvent(k: Kernel, event: KernelEvent): string {
  if ('conn' in event) {
    const conn = k.state.conns.get(event.conn)
    return conn ? ofConn(conn, event) : 'a packet for a connection that has closed'
  }
  if ('call' in event) return ofCall(k, event)
  if (event.kind === 'fault.expire') return `fault ${event.id} expires`
  if (event.kind === 'fault.begin') return `fault ${event.id} takes effect, if it is still active`
  if (event.kind === 'sql.input') return `your session ${input(event.input)}`
  if (event.kind === 'cluster')
    return 'pod' in event.notice ? `the kubelet looks after ${event.notice.pod}` : 'the cluster’s controllers run'
  if (event.kind === 'copy') return 'a faulty proxy duplicates a request'
  return ofProcess(k, event)
}

function ofConn(conn: Conn, event: Extract<KernelEvent, { conn: number }>): string {
  const [from, to] = [conn.ends[0].name, conn.ends[1].name]
  const name = (side: Side) => conn.ends[side].name
  switch (event.kind) {
    case 'segment':
      return `${name(otherSide(event.dir))} ${segment(event.segment)} from ${name(event.dir)}`
    case 'syn':
      return event.refusedBy === null
        ? `${to} receives a connection request from ${from}`
        : `${to} refuses a connection from ${from}`
    case 'syn.retry':
      return `${from} retries connecting to ${to} (attempt ${event.attempt + 1})`
    case 'synack':
      return `${from} is now connected to ${to}`
    case 'connect.failed':
      return `${from} gives up connecting to ${to}: ${event.detail || event.errno}`
    case 'retransmit':
      return `${name(event.dir)} retransmits lost bytes to ${name(otherSide(event.dir))}`
    case 'keepalive':
      return `the keep-alive timer of ${name(event.side)} fires, for its connection with ${name(otherSide(event.side))}`
    case 'user.timeout':
      return `${name(event.side)} gives up on ${name(otherSide(event.side))}, if its packets are still unacknowledged`
    case 'rst':
      return `${name(event.to)} receives a connection reset`
    case 'window':
      return `${name(event.dir)} can resume sending to ${name(otherSide(event.dir))}`
    case 'drained':
      return `${name(event.side)} has emptied its send buffer`
    case 'cut':
      return `fault ${event.fault} cuts the connection between ${from} and ${to}`
    case 'gate':
      return `a held request from ${from} continues to ${to}`
    case 'outside.ask':
      return `${to} receives ${event.method} ${event.path} from ${from}`
    case 'outside.answer':
      return `${to} responds to ${from}`
    case 'outside.close':
      return `${to} closes its connection with ${from}`
  }
}

function segment({ bytes, opens, fin }: Segment): string {
  if (bytes !== null) return `received ${bytes.length} B`
  return opens ? 'accepted a connection' : fin ? 'received the end of the stream' : 'received an empty packet'
}

function ofCall(k: Kernel, event: Extract<KernelEvent, { call: number }>): string {
  const call = k.state.calls.get(event.call)
  if (!call) return 'an event for a request that has finished'
  const who = call.kind === 'probe' ? 'the health check' : call.from
  switch (event.kind) {
    case 'call.dial':
      return `${who} calls ${call.authority}`
    case 'call.input':
      return `${who} ${input(event.input)}`
    case 'call.done':
      return `${who} is done with ${call.authority}`
    case 'call.timeout':
      return `${who} times out, if it is still waiting for ${call.authority}`
  }
}

function ofProcess(k: Kernel, event: Extract<KernelEvent, { p: number }>): string {
  const process = k.state.processes[event.p]
  if (!process) return 'an event for a process that is gone'
  switch (event.kind) {
    case 'spawn':
      return `${process.name} is recreated`
    case 'start':
      return `${process.name} starts`
    case 'next':
      return `${process.name} starts the next program in its command`
    case 'step':
      return `${process.name} runs${process.inbox.length === 0 ? '' : `: it ${process.inbox.map(input).join(', ')}`}`
    case 'wake':
      return `a timer fires in ${process.name}`
    case 'input':
      return `${process.name} ${input(event.input)}`
    case 'finish':
      return `${process.name} finishes its step on a slow processor`
    case 'unhold':
      return `${process.name} resumes`
    case 'kill':
      return `${process.name} is killed: its grace period has expired`
    case 'print':
      return `the log shows the latest output from ${process.name}`
    case 'probe':
      return `${process.name} gets a health check`
    case 'probed':
      return `the health check of ${process.name} ends`
  }
}

function input(input: ProcessInput): string {
  switch (input.kind) {
    case 'start':
      return 'starts'
    case 'connected':
      return `is connected to port ${input.peer.port}`
    case 'connect_failed':
      return `could not connect (${input.errno})`
    case 'accepted':
      return `accepted a connection on port ${input.port}`
    case 'data':
      return `received ${input.bytes.length} B`
    case 'eof':
      return 'received the end of the stream'
    case 'reset':
      return `received a reset (${input.errno})`
    case 'drained':
      return 'can write again'
    case 'resolved':
      return input.addresses.length === 0 ? 'could not resolve a host name' : 'resolved a host name'
    case 'file':
      return `sees a file change (${input.path})`
    case 'limit':
      return 'gets new resource limits'
    case 'observe':
      return 'is observed'
    case 'breakpoints':
      return 'gets new breakpoints'
    case 'call_errors':
      return input.spec ? 'starts to fail calls' : 'no longer fails calls'
    case 'switches':
      return input.plan ? 'starts to switch threads' : 'no longer switches threads'
    case 'publish':
      return `receives a message for ${input.message.channel}`
    case 'replay':
      return `replays ${input.from.channel}`
    case 'fault':
      return `is hit by fault ${input.id}`
    case 'fault_over':
      return `is no longer affected by fault ${input.id}`
    case 'environment_gone':
      return `learns that ${input.name} is gone`
    case 'signal':
      return `received ${input.signal}`
    case 'check':
      return 'runs its health check'
    case 'eval':
      return 'evaluates a line of Python'
  }
}
