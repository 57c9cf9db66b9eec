import { msToNs } from '../../../lib/time.ts'
import { encodeUtf8 } from '../../payload.ts'
import type { Environments, Host, EnvironmentUpdate } from './environments.ts'

/** What the server's `timer` is given when a modelled environment is done with its start or its request. */
export interface ModelledDue {
  modelled: string
  news: 'ready' | 'answered' | 'failed'
}

/** Environments without a program: their starts and requests only take the time that the settings name. */
export const modelledEnvironments: Environments = {
  most: Infinity,
  start(io, { settings, timers }, name) {
    timers.set(
      name,
      io.at(io.now + msToNs(settings.modelled!.initMs), { modelled: name, news: 'ready' } satisfies ModelledDue),
    )
  },
  invoke(io, { settings, timers }, name) {
    const { durationMs, errorPercent = 0 } = settings.modelled!
    const news = errorPercent > 0 && io.dice() * 100 < errorPercent ? 'failed' : 'answered'
    timers.set(name, io.at(io.now + msToNs(durationMs), { modelled: name, news } satisfies ModelledDue))
  },
  end(io, { timers }, name) {
    const timer = timers.get(name)
    if (timer !== undefined) io.cancel(timer)
    timers.delete(name)
  },
}

/** The response of every modelled function: events, APIs and queues all take it as a success. */
const RESPONSE = encodeUtf8('{"statusCode": 200}')
const ERROR = { type: 'ModelledError', message: 'some requests fail, as the settings say' }

export function onModelledTimer(
  { timers }: Pick<Host, 'timers'>,
  { modelled: environment, news }: ModelledDue,
): EnvironmentUpdate {
  timers.delete(environment)
  if (news === 'ready') return { environment, kind: 'ready' }
  if (news === 'answered') return { environment, kind: 'answered', body: RESPONSE }
  return {
    environment,
    kind: 'failed',
    ...ERROR,
    body: encodeUtf8(JSON.stringify({ errorMessage: ERROR.message, errorType: ERROR.type })),
  }
}
