import type { EventOf, LabEvent } from '../../../contract/events.ts'
import type { ProcessView } from '../../../views/reducers/index.ts'
import type { SentRequest } from './history.ts'

const GONE = new Set(['stopped', 'crashed'])

/** Explains why a connection was refused, if the service's state shows it, now or at that moment; '' otherwise. */
export function whyRefused(
  { request, t }: Pick<SentRequest, 'request' | 't'>,
  error: string,
  processes: Iterable<ProcessView>,
): string {
  if (!error.includes('refused') || !URL.canParse(request.url)) return ''
  const { hostname, port } = new URL(request.url)
  const own = [...processes].filter(({ name, service }) => service === hostname || name === hostname)
  const [first] = own
  if (first === undefined) return ''
  if (own.every(({ state }) => GONE.has(state)))
    return first.state === 'crashed'
      ? `${hostname} has crashed. Restart it on the map.`
      : `${hostname} is stopped. Start it on the map.`
  const listening = own.find((process) => process.port !== null && !GONE.has(process.state))
  const then = (listening ?? first).history.findLast((change) => change.t <= t)?.state
  const had = then === 'crashed' ? `${hostname} had crashed.` : then === 'stopped' ? `${hostname} was stopped.` : ''
  if (own.every(({ state }) => state === 'starting'))
    return `${had === '' ? `${hostname} is still starting.` : `${had} It is starting again.`} Send the request again when it is ready.`
  if (listening === undefined) return ''
  if (listening.port !== Number(port || 80)) return `${hostname} listens on port ${listening.port}.`
  if (then === 'ready') return ''
  return had === ''
    ? `${hostname} was not listening yet. It is now, so send the request again.`
    : `${had} It is running again, so send the request again.`
}

/**
 * [U49] The exit that left a request without a response, if the service's own code has caused it: during the request,
 * or before it if the service is still down. Restarting it would not help.
 */
export function fatalExit(
  { request, t }: Pick<SentRequest, 'request' | 't'>,
  took: number,
  processes: Iterable<ProcessView>,
  log: readonly LabEvent[],
): EventOf<'process.exit'> | undefined {
  if (!URL.canParse(request.url)) return undefined
  const { hostname } = new URL(request.url)
  const own = [...processes].filter(({ name, service }) => service === hostname || name === hostname)
  const isDown = own.every(({ state }) => state === 'crashed')
  if (own.every(({ crashes }) => crashes === 0)) return undefined
  const exit = log.findLast(
    (event): event is EventOf<'process.exit'> =>
      event.kind === 'process.exit' &&
      (isDown || event.t <= t + took) &&
      own.some(({ name }) => name === event.process),
  )
  if (!exit || exit.code === 0 || exit.cause === 'crash' || exit.cause === 'stop') return undefined
  return isDown || exit.t >= t ? exit : undefined
}
