import type { LabEvent } from '../../contract/events.ts'
import { serviceOf } from './summarise-effects.ts'

export interface Link {
  from: string
  to: string
}

export interface DownService {
  service: string
  /** The exception that ended its last attempt to start; '' if there was none. */
  error: string
}

/** The line of a traceback that names the exception. */
const EXCEPTION = /^[\w.]+(Error|Exception)\b.*/gm

/** [RV8] Returns the services that have listened for requests in this log, and no longer do at its end. */
export function findDownServices(log: readonly LabEvent[]): DownService[] {
  const isReady = new Map<string, boolean>()
  const errors = new Map<string, string>()
  for (const event of log) {
    const service = serviceOf(event.process)
    if (event.kind === 'process.ready') isReady.set(event.process, true)
    else if (event.kind === 'process.exit' && isReady.has(event.process)) isReady.set(event.process, false)
    else if (event.kind === 'process.start') errors.delete(service)
    else if (event.kind === 'stderr' && isReady.get(event.process) !== true)
      for (const error of event.text.match(EXCEPTION) ?? []) errors.set(service, error)
  }
  const services = new Set([...isReady.keys()].map(serviceOf))
  for (const [process, is] of isReady) if (is) services.delete(serviceOf(process))
  return [...services].map((service) => ({ service, error: errors.get(service) ?? '' }))
}

/** Returns the links between services that carried a call or a message. A consumer is the caller of its broker. */
export function listUsedLinks(events: readonly LabEvent[]): Link[] {
  const links = new Map<string, Link>()
  const note = (from: string, to: string) => {
    const link = { from: serviceOf(from), to: serviceOf(to) }
    links.set(`${link.from} ${link.to}`, link)
  }
  for (const event of events) {
    if (event.kind === 'http.request' && event.request === undefined) note(event.from, event.to)
    else if (event.kind === 'bus.produce') note(event.from, event.process)
    else if (event.kind === 'bus.deliver') note(event.to, event.process)
  }
  return [...links.values()]
}
