import type { WorkedOn } from '../../contract/events.ts'
import type { TcpTimers } from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'
import type { HttpDecoder } from '../../protocols/http/decoder.ts'
import type { Frame, FrameReader } from '../../protocols/http2/frames.ts'
import type { Headers, HeaderTable } from '../../protocols/http2/hpack.ts'

/** 0 is the end that connected, 1 the end that accepted. As a direction: from that end to the other. */
export type Side = 0 | 1
export const otherSide = (side: Side): Side => (side === 0 ? 1 : 0)

export interface Conn {
  id: number
  /** A connection of a health probe, which is not logged. */
  quiet: boolean
  /** A connection within one host, which no fault affects. */
  loopback: boolean
  phase: 'connecting' | 'open'
  /** When the current SYN was sent, and how many were sent before it. */
  synAt: Ns
  attempt: number
  /** A fault has cut the connection: nothing crosses it any longer. */
  severed: boolean
  closedBy: Side | null
  ends: [End, End]
  /** pipes[d] carries bytes from ends[d] to the other end. */
  pipes: [Pipe, Pipe]
  /**
   * The faults that were logged as affecting the connection, and the arming numbers of those that have a timer on it.
   */
  hits: string[]
  timed: number[]
  /** The log already has the end of the connection (a reset). */
  told: boolean
  http: HttpState
  tls: TlsState
  call: number | null
  request: string | undefined
  /** The fault that repeats a request over this connection. */
  copyOf: string | null
  /** What the caller was working on at each send, and when the data that arrived last was sent. */
  sends: { sent: Ns; work: WorkedOn }[]
  heard: Ns
  /** Null unless the server is PostgreSQL or Redis. */
  trips: TripState | null
  /** [N8] The latest request that a host of the outside world with state has taken, and when its response will end. */
  answering?: { request: number; until: Ns }
}

export interface TripState {
  system: 'postgres' | 'redis'
  /** The texts of prepared statements, by name. */
  prepared: Map<string, string>
  /** The request for which the latest round trip was made, and how many it had made here just before. */
  work: WorkedOn | null
  count: number
  /** Its response has a recognisable end. Otherwise its first part counts as the end. */
  hasEnd: boolean
  /** over: none is being followed. */
  phase: 'connecting' | 'asked' | 'answering' | 'over'
}

export interface TlsState {
  /** unknown: nothing has been sent yet. open: the application's data follows. */
  phase: 'unknown' | 'clear' | 'handshake' | 'open' | 'failed'
  sni: string
  alpn: string
  version: number
  /** The server asks for the client's certificate. */
  asks: boolean
  /** For each direction: an incomplete frame, and whether the last frame has arrived. */
  partial: [Uint8Array | null, Uint8Array | null]
  over: [boolean, boolean]
  /** Whether the kernel may answer in place of the server. It may not before the server's own last frame. */
  answerable: boolean
  /** Why the handshake failed. */
  detail: string
}

export interface End {
  owner: 'process' | 'call' | 'outside' | 'socket' | 'sql'
  name: string
  service: string
  ip: string
  port: number
  /** Index and generation of the process, or the number of the call, socket or session. */
  p: number
  generation: number
  fd: number
  /** pending: not accepted yet. dead: its owner has closed it, and data that still arrives is answered with an RST. */
  state: 'pending' | 'live' | 'dead'
  timers?: TcpTimers
  /** Set while keep-alive probes are sent: when the peer was last heard, and when the next one is due. */
  probing?: { heard: Ns; unanswered: number; due: Ns }
}

export interface Segment {
  bytes: Uint8Array | null
  opens: boolean
  fin: boolean
  sent: Ns
  /** A piece that a fault has cut off. */ cut?: boolean
  /** Frames of HTTP/2 that the proxy has sent. They must not mix with an incomplete frame of the server. */
  fromProxy?: boolean
}

export interface Pipe {
  /** A fault has swallowed bytes and is going to end the connection, so no later bytes may pass. */
  isBroken?: true
  /** When the last segment arrives. Later segments do not arrive earlier. */
  lastArrival: Ns
  /** When the link will have sent everything that it was given (bandwidth). */
  freeAt: Ns
  /** Segments that wait, either for the retransmission of the first (`lost`) or for the reader. */
  waiting: Segment[]
  lost: boolean
  /** When that segment was first lost. Set only if the sender has a user timeout. */
  lostAt?: Ns
  attempt: number
  finSent: boolean
  /** Bytes on the link: sent but not yet arrived. */
  flying: number
  /** Bytes sent but not yet read. */
  inPipe: number
  drainAsked: boolean
  paused: boolean
  held: Uint8Array[]
  heldBytes: number
  heldFin: boolean
  /**
   * The number of bytes sent but not yet arrived, and the first of them, which identify a request that never arrives.
   */
  unarrived: number
  first: { bytes: Uint8Array; sent: Ns } | null
  /** For each arming of a fault that shapes traffic: how many bytes have passed, and when they will all have left. */
  ledgers: { arming: number; freeAt: Ns; passed: number }[]
}

export interface HttpState {
  req: HttpDecoder
  res: HttpDecoder
  /** Requests without a whole answer, oldest first. */
  exchanges: Exchange[]
  /** The exchange whose request is arriving. */
  current: Exchange | null
  /** Bytes of a request with an incomplete head. They are withheld as long as an http fault may affect the request. */
  withheld: { bytes: Uint8Array; sent: Ns }[] | null
  /** The request does not reach the server, because a fault answers it. */
  swallowing: boolean
  /** A held request and everything behind it. */
  gate: { exchange: Exchange; backlog: Segment[]; token: number } | null
  /** A request that was released from the gate. Some faults have already decided on it. */
  decided: Exchange | null
  /** The bytes of the arriving request, kept if a fault may repeat it. */
  raw: Uint8Array[] | null
  /** Present once the caller has begun HTTP/2. The fields above are then unused. */
  http2?: Http2State
}

export interface Http2State {
  /** The caller's frames as they leave and as they arrive, and the frames of the server and the proxy as they arrive. */
  leaving: FrameReader
  arriving: FrameReader
  responses: FrameReader
  proxyResponses: FrameReader
  requestTable: HeaderTable
  responseTable: HeaderTable
  /** The caller's header blocks that are on their way, decoded. */
  blocks: Headers[]
  /** The open streams, by the caller's number and by the server's. */
  calls: Map<number, GrpcCall>
  byServerStream: Map<number, GrpcCall>
  lastStream: number
  lastServerStream: number
  lastCancelled: number
  /** The proxy has held or answered a call, and rewrites all frames since (grpc-proxy.ts). */
  isRewritten: boolean
}

/** A stream of HTTP/2. One that is no gRPC call counts as logged and over from its start. */
export interface GrpcCall {
  exchange: Exchange
  stream: number
  /** Null as long as the server has not seen the call. */
  serverStream: number | null
  headers: Headers
  isLogged: boolean
  /** The log has its response or its failure. */
  isOver: boolean
  /** The token of the gate at which a fault holds it, and the frames that wait there. */
  gate: number | null
  held: { frame: Frame; headers: Headers | null }[]
  request: StreamBody
  /** The end of the request has reached the server's host. */
  hasArrived: boolean
  /** The frames of a request that a fault will repeat. */
  copied: Frame[]
  responseHeaders: Headers
  response: StreamBody
  /** When the first frame of the response left. */
  responded: Ns | null
}

/** The first `keep` bytes of one direction of a stream, and the size of all of it. */
export interface StreamBody {
  parts: Uint8Array[]
  size: number
  keep: number
}

export interface Exchange {
  id: number
  method: string
  path: string
  /** When the first byte of the request left. */
  sent: Ns
  /** The fault that answers in place of the server. */
  abort: { fault: string; status: number; why: string; json?: string } | null
  /** The arming number of the last fault that has decided on the request. */
  asked: number
  /** The faults that repeat the request, and the delay of each in milliseconds. */
  copies: { fault: string; delay: number }[]
  /** The arming numbers of the throttles that have let the request in. */
  slots: number[]
  /** An answer that waits for earlier ones on the connection. */
  answer: Uint8Array | null
  /** What the caller was working on. */
  work: WorkedOn | undefined
}
