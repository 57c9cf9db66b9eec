import type { EvalOutcome, ProcessOutput } from '../contract/process.ts'
import { MS, SECOND } from '../lib/time.ts'

/** Converts an output of python/faultline, which has a kind, a number and at most one payload. */
export function toOutput(kind: string, number: number, payload: unknown): ProcessOutput {
  switch (kind) {
    case 'listen':
      return { kind, port: number, ...(payload === null || payload === undefined ? {} : { loopback: true }) }
    case 'unlisten':
      return { kind, port: number }
    case 'resolve':
      return { kind, id: number, name: payload as string }
    case 'connect': {
      const address = payload as string
      const colon = address.lastIndexOf(':')
      return { kind, fd: number, host: address.slice(0, colon), port: Number(address.slice(colon + 1)) }
    }
    case 'shutdown':
    case 'close':
    case 'abort':
    case 'pause':
    case 'resume':
    case 'drain':
      return { kind, fd: number }
    case 'timers': {
      const [isOn, idle, interval, probes, timeout, synRetries] = (payload as string).split(' ').map(Number)
      const keepAlive = isOn ? { idle: idle! * SECOND, interval: interval! * SECOND, probes: probes! } : null
      return { kind, fd: number, timers: { keepAlive, userTimeout: timeout! * MS, synRetries: synRetries! } }
    }
    case 'worked':
      return { kind }
    case 'observed':
      return { kind, text: payload as string }
    case 'problem': {
      const [code, file, ...message] = (payload as string).split('\n')
      return { kind, code: code!, message: message.join('\n'), ...(file ? { file, line: number } : {}) }
    }
    case 'blocked': {
      const [since, file, what] = (payload as string).split('\n')
      return { kind, since: Number(since), what: what!, ...(file ? { file, line: number } : {}) }
    }
    case 'switched': {
      const [visit, file, other] = (payload as string).split('\n')
      return { kind, file: file!, line: number, visit: Number(visit), other: other! }
    }
    case 'fallible': {
      const [call = '', file = '', statement = '', error = '', ...errors] = (payload as string).split('\n')
      return { kind, fact: { call, file, line: number, statement, error, errors } }
    }
    case 'breakpoint':
      return { kind, file: payload as string, line: number }
    case 'eval': {
      const [id, outcome, ...text] = (payload as string).split('\n')
      return { kind, id: id!, outcome: outcome as EvalOutcome, text: text.join('\n') }
    }
    case 'exit': {
      const [cause, ...detail] = (payload as string).split('\n')
      const how =
        cause === 'memory'
          ? ({ cause: 'limit', outOfMemory: true } as const)
          : { cause: cause as 'exit' | 'error' | 'limit' }
      return { kind, code: number, ...how, detail: detail.join('\n') }
    }
    default:
      throw new Error(`unknown output ${kind}`)
  }
}
