import { interestChanged } from '../consumer/interest.ts'
import type { Broker, Client, Sub } from '../state.ts'
import { isValidSubject } from '../subjects.ts'
import { emitError, emitSubscriptions } from '../events.ts'
import { addInterest } from './interest.ts'
import { sendLine, sendErrorLine, removeSubscription } from './client.ts'

export function subscribe(
  broker: Broker,
  fd: number,
  client: Client,
  { subject, queue, sid }: { subject: string; queue: string; sid: string },
): void {
  const { io, state } = broker
  if (!isValidSubject(subject)) {
    emitError(broker, fd, 'Invalid Subject', `${subject} is no subject to subscribe to`, subject)
    return sendErrorLine(broker, fd, 'Invalid Subject')
  }
  if (!client.subs.has(sid)) {
    const sub: Sub = { id: state.nextSub++, fd, sid, subject, queue, delivered: 0, max: 0 }
    state.subs.set(sub.id, sub)
    client.subs.set(sid, sub.id)
    addInterest(state, sub)
    emitSubscriptions(broker, sub, io.peer(fd), 'came')
    interestChanged(broker, sub)
  }
  if (client.options.verbose) sendLine(broker, fd, '+OK')
}

/** UNSUB: removes a subscription at once, or after `max` messages in all. */
export function unsubscribe(broker: Broker, fd: number, client: Client, sid: string, max: number): void {
  const id = client.subs.get(sid)
  const sub = id === undefined ? undefined : broker.state.subs.get(id)
  if (sub !== undefined) {
    if (max > sub.delivered) sub.max = max
    else removeSubscription(broker, client, sub, broker.io.peer(fd))
  }
  if (client.options.verbose) sendLine(broker, fd, '+OK')
}
