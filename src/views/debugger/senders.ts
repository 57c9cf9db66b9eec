import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Recording } from '../../contract/recording.ts'
import { isGrpcCall } from '../../protocols/grpc/status.ts'

type Sent = EventOf<'http.request' | 'bus.produce'>

/** A line that has handed a library something to send. `until`: the length of the log when the line had finished. */
interface Handover {
  step: number
  until: number
}

/** How long (ns) a library may hold back what a line has handed it without waiting. */
const LINGER = 1e9

/** Finds the step that has sent a request or published a message. */
export class Senders {
  readonly #steps = new Map<Sent, number>()

  constructor({ calls, steps }: Recording, events: readonly LabEvent[]) {
    const sends = Map.groupBy(
      steps.flatMap(({ sends = [] }, step) => sends.map(([conn, t]) => ({ conn, t, step }))),
      ({ conn }) => conn,
    )
    const handovers = new Map<string, Handover[]>()
    const unfinished = new Map<number, Handover>()
    for (const [step, { call, hands, events: at }] of steps.entries()) {
      Object.assign(unfinished.get(call) ?? {}, { until: at })
      unfinished.delete(call)
      if (hands === undefined) continue
      const [key, handover] = [`${calls[call]!.process} ${hands}`, { step, until: Infinity }]
      unfinished.set(call, handover)
      if (!handovers.get(key)?.push(handover)) handovers.set(key, [handover])
    }

    /** A library sends in the order in which it was asked to. A line that still waits comes before one that went on. */
    const take = (key: string, { seq, t }: Sent): number | undefined => {
      const waiting = handovers.get(key) ?? []
      const earlier = waiting.filter(({ step }) => steps[step]!.events <= seq)
      const found = earlier.find(({ until }) => until > seq) ?? earlier.find(({ step }) => steps[step]!.t >= t - LINGER)
      if (found) waiting.splice(waiting.indexOf(found), 1)
      return found?.step
    }
    const lastSend = ({ conn, sent }: EventOf<'http.request'>) => sends.get(conn)?.findLast(({ t }) => t <= sent)?.step

    const requests: EventOf<'http.request'>[] = []
    for (const event of events) {
      let step: number | undefined
      if (event.kind === 'http.request') {
        requests.push(event)
        step = isGrpcCall(event) ? take(`${event.from} grpc`, event) : lastSend(event)
      } else if (event.kind === 'bus.produce') {
        // SQS and SNS get their messages by HTTP.
        const carrier = requests.at(-1)
        const isCarried = carrier?.to === event.process && carrier.t === event.t
        step = isCarried ? this.#steps.get(carrier) : take(`${event.from} message`, event)
      } else continue
      if (step !== undefined) this.#steps.set(event, step)
    }
  }

  /** Returns -1 if no recorded line has sent it. */
  of(sent: Sent): number {
    return this.#steps.get(sent) ?? -1
  }
}
