import { getResponse, type RequestHandler } from 'msw'
import type {
  OutsideRequest,
  OutsideResponse,
  OutsideRun,
  OutsideStream,
  OutsideWorld,
} from '../../contract/outside-world.ts'
import { concatOrReuse } from '../../lib/bytes.ts'
import { HandlerClock } from './handler-clock.ts'

/** What a handler knows of the run (SPEC N8). Times are milliseconds of virtual time since the run began. */
interface Run<State> {
  /** The number of this request in the run. */
  request: number
  /** When the request arrived, also as a date. */
  now: number
  date: Date
  /** Change it in place. The next request to this host in the same run gets it, by way of JSON. */
  state: State
  /** When the caller of an earlier request left, if that was before the end of its response. */
  leftAt(request: number): number | undefined
}

/** The request that is being answered. */
let answering: { clock: HandlerClock; run: OutsideRun; state?: object } | null = null
/** Requests are answered one after another, so that stateful handlers give the same answers every time. */
let last: Promise<unknown> = Promise.resolve()

const NEW_RUN: OutsideRun = { request: 1, now: 0, epoch: 0, state: null, hangUps: [] }
/** A body is read whole before any of it is sent, so it has to end. */
const MAX_BODY_PARTS = 10_000

function inHandler(name: string): NonNullable<typeof answering> {
  if (answering) return answering
  const example = 'http.get(url, async () => { await delay(300); return HttpResponse.json({}) })'
  throw new Error(
    `${name}() was called outside of a handler: it belongs to the request that is being answered, as in ${example}`,
  )
}

/**
 * Delays the answer by `ms` milliseconds of virtual time. Use it like MSW's own: `await delay(300)` in a handler, or
 * between the parts of a streamed body; several calls add up. It takes no real time: the kernel delivers what follows
 * that much later (SPEC N3, N8).
 */
export async function delay(ms: number): Promise<void> {
  const { clock } = inHandler('delay')
  if (!(ms >= 0 && Number.isFinite(ms))) throw new Error(`delay(${ms}): expected milliseconds, 0 or more`)
  await clock.sleep(ms)
}

/** Returns the run to which the request belongs. `initial`: the host's state at its first request in each run. */
export function currentRun<State extends object>(initial: State): Run<State> {
  const current = inHandler('currentRun')
  const { request, now, epoch, state, hangUps } = current.run
  current.state ??= JSON.parse(state ?? JSON.stringify(initial)) as object
  const left = new Map(hangUps)
  return { request, now, date: new Date(epoch + now), state: current.state as State, leftAt: (id) => left.get(id) }
}

/**
 * Returns the outside world that MSW handlers describe. A lesson's world.ts exports them. The answer is null if no
 * handler matches.
 */
export function outsideWorld(handlers: RequestHandler[]): OutsideWorld {
  return (request) => {
    const answer = last.then(() => answerOne(handlers, request))
    last = answer.catch(() => undefined)
    return answer
  }
}

async function answerOne(handlers: RequestHandler[], request: OutsideRequest): Promise<OutsideResponse | null> {
  const clock = new HandlerClock()
  answering = { clock, run: request.run ?? NEW_RUN }
  try {
    const response = await clock.until(getResponse(handlers, toRequest(request)))
    if (!response) return null
    const plain = await toPlain(response, clock)
    return answering.state ? { ...plain, state: JSON.stringify(answering.state) } : plain
  } finally {
    answering = null
  }
}

function toRequest({ method, url, headers, body }: OutsideRequest): Request {
  const bodiless = method === 'GET' || method === 'HEAD' || body.length === 0
  return new Request(url, { method, headers, body: bodiless ? undefined : body.slice() })
}

async function toPlain(response: Response, clock: HandlerClock): Promise<OutsideResponse> {
  // HttpResponse.error() makes a network error without a status. For the lab, the host does not answer.
  if (response.type === 'error') throw new Error('the handler answered with a network error')
  const headers: [string, string][] = [...response.headers].map(([name, value]) => [name, value])
  const head = { status: response.status, statusText: response.statusText, headers, delay: clock.now }
  const { body, stream } = await read(response, clock)
  if (stream.end > 0 || stream.breaks) return { ...head, body, stream }
  return { ...head, body, delay: clock.now + clock.pending }
}

/** Reads a body, and notes when each part is ready. A body that fails breaks the connection at that time. */
async function read(response: Response, clock: HandlerClock): Promise<{ body: Uint8Array; stream: OutsideStream }> {
  const start = clock.now
  const reader = response.body?.getReader()
  const chunks: Uint8Array[] = []
  const parts: OutsideStream['parts'] = []
  for (let reads = 0; reads <= MAX_BODY_PARTS; reads++) {
    const next = reader && (await clock.until(reader.read()).catch(() => null))
    if (!next || next.done)
      return { body: concatOrReuse(chunks), stream: { parts, end: clock.now - start, breaks: next === null } }
    if (!ArrayBuffer.isView(next.value)) throw new Error('a streamed body must consist of bytes: use a TextEncoder')
    chunks.push(next.value)
    if (next.value.length > 0) parts.push([clock.now - start, next.value.length])
  }
  throw new Error(`the body has more than ${MAX_BODY_PARTS} parts: let its stream end`)
}
