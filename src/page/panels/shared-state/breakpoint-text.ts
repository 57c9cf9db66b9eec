import type { LabEvent } from '../../../contract/events.ts'
import type { Stop } from '../../../contract/breakpoint.ts'

/** Causes of an exit that was not requested. */
const CRASHES = ['crash', 'error', 'limit']

interface Form {
  pattern: RegExp
  stop(...words: string[]): Stop
}

const at = (kind: string, is: Stop['is'] = {}, least: Stop['least'] = {}): Stop => ({ kind, is, least })

/** The ways to write a stop condition. `first` and articles are removed beforehand. */
const FORMS: readonly Form[] = [
  {
    pattern: /^([1-5]\d\d) from (\S+)$/,
    stop: (status, to) => at('http.response', { to: [to!], status: [Number(status)] }),
  },
  { pattern: /^error from (\S+)$/, stop: (to) => at('http.response', { to: [to!] }, { status: 500 }) },
  { pattern: /^request to (\S+)$/, stop: (to) => at('http.request', { to: [to!] }) },
  {
    pattern: /^(\S+) (?:crashes|crashed)$/,
    stop: (process) => at('process.exit', { process: [process!], cause: CRASHES }),
  },
  { pattern: /^(\S+) (?:starts|restarts|started)$/, stop: (process) => at('process.start', { process: [process!] }) },
  { pattern: /^message is redelivered$/, stop: () => at('bus.deliver', {}, { attempt: 2 }) },
  { pattern: /^message is dead$/, stop: () => at('bus.dead') },
  {
    pattern: /^([a-z]+\.[a-z.]+|stderr|stdout|problem)(?: of (\S+))?$/,
    stop: (kind, process) => at(kind!, process === undefined ? {} : { process: [process] }),
  },
]

/** Returns null if the text describes no event of a log. */
export function readStop(text: string): Stop | null {
  const words = text
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^(the )?(first |next )?(an? )?/i, '')
  for (const { pattern, stop } of FORMS) {
    const found = pattern.exec(words)
    if (found !== null) return stop(...found.slice(1))
  }
  return null
}

/** Returns the text that describes events like this one. */
export function stopLike(event: LabEvent): string {
  switch (event.kind) {
    case 'http.response':
      return `${event.status} from ${event.to}`
    case 'http.request':
      return `request to ${event.to}`
    case 'process.exit':
      return CRASHES.includes(event.cause) ? `${event.process} crashes` : `process.exit of ${event.process}`
    case 'process.start':
      return `${event.process} starts`
    case 'bus.deliver':
      return event.attempt > 1 ? 'a message is redelivered' : `bus.deliver of ${event.process}`
    case 'bus.dead':
      return 'a message is dead'
    default:
      return event.process === '' ? event.kind : `${event.kind} of ${event.process}`
  }
}

/** Returns the suggestions of the field for a lab with these services. */
export const stopChoices = (services: readonly string[], hasBus: boolean): string[] => [
  ...services.flatMap((name) => [`503 from ${name}`, `error from ${name}`, `request to ${name}`, `${name} crashes`]),
  ...(hasBus ? ['a message is redelivered', 'a message is dead'] : []),
]
