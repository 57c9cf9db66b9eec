import type { ProcessInput } from '../contract/process.ts'
import type { Machine } from './machine.ts'

/** The inputs that concern only the program, and nothing of the process around it. */
type ForPython = Exclude<ProcessInput, { kind: 'start' | 'data' | 'file' | 'limit' | 'signal' | 'observe' }>

/** Calls the entry point of python/faultline that takes an input. */
export function passToPython(entry: Machine['entry'], input: ForPython): void {
  switch (input.kind) {
    case 'connected':
      entry.on_connected(input.fd, input.local.host, input.local.port, input.peer.host, input.peer.port)
      break
    case 'connect_failed':
      entry.on_connect_failed(input.fd, input.errno)
      break
    case 'accepted':
      entry.on_accepted(input.fd, input.port, input.local.host, input.local.port, input.peer.host, input.peer.port)
      break
    case 'eof':
      entry.on_eof(input.fd)
      break
    case 'reset':
      entry.on_reset(input.fd, input.errno)
      break
    case 'drained':
      entry.on_drained(input.fd)
      break
    case 'resolved':
      entry.on_resolved(input.id, input.addresses.join(','), input.error ?? '')
      break
    case 'call_errors':
      entry.on_call_errors(JSON.stringify(input.spec))
      break
    case 'switches':
      entry.on_switches(JSON.stringify(input.plan))
      break
    case 'breakpoints':
      entry.on_breakpoints(JSON.stringify(input.places))
      break
    case 'eval':
      entry.on_eval(input.id, input.code)
      break
  }
}
