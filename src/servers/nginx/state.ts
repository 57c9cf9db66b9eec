import type { ProcessSpec, Work } from '../../contract/process.ts'
import type { Location, NginxConfig, Peer, Scope, Upstream, VirtualServer } from '../../lab/nginx/config.ts'
import type { Ns } from '../../lib/time.ts'
import type { Head, HttpDecoder } from '../../protocols/http/decoder.ts'
import type { Explained } from '../explain-once.ts'
import type { ServerIo } from '../server.ts'

/** All texts in this state have one character for each byte, except the paths of files. */
export interface State extends Explained {
  config: NginxConfig
  groups: Map<string, Group>
  /** The names that it has asked for at its start. It listens once it knows them all. */
  starting: Map<number, string>
  addresses: Map<string, string[]>
  clients: Map<number, Client>
  /** The client for each connection to an upstream, and for each name that a request waits for. */
  clientOf: Map<number, number>
  connections: number
  /** The files that the image and its entry point have added. */
  texts: Map<string, string>
  host: { name: string; address: string; version: string; startedAt: number }
  /** The services that the lab leaves out. */
  omitted: string[]
  /** Set for an Ingress controller, which reloads its configuration: how it was started. */
  reloads?: StartSpec
}

export type StartSpec = Pick<ProcessSpec, 'image' | 'volumes' | 'argv' | 'env' | 'cwd'>

export type Headers = Head['headers']

/** An upstream with the addresses of its servers, and what has happened to them. */
export interface Group {
  name: string
  method: Upstream['method']
  members: Member[]
}

export interface Member extends Peer {
  /** '' for a service that the lab leaves out. */
  address: string
  currentWeight: number
  effectiveWeight: number
  active: number
  fails: number
  /** In whole seconds, as nginx counts them. */
  failedAt: number
  checkedAt: number
}

export interface Client {
  fd: number
  number: number
  decoder: HttpDecoder
  /** Bytes that wait for the end of the present request. */
  held: Uint8Array[]
  request: Request | null
  idleTimer: number | null
}

export interface Request {
  fd: number
  work: Work
  port: number
  isSecure: boolean
  remote: { host: string; port: number }
  id: string
  line: string
  method: string
  protocol: string
  target: string
  headers: Headers
  host: string
  /** Decoded and normalised. */
  uri: string
  args: string
  /** Set once `uri` is no longer that of `target`. */
  isInternal: boolean
  /** Set by `break` after a rewrite: `uri` need not begin with the location's path. */
  hasLeftLocation: boolean
  changesLeft: number
  server: VirtualServer
  location: Location | null
  scope: Scope
  captures: string[]
  variables: Map<string, string>
  body: Uint8Array[]
  isComplete: boolean
  keepsAlive: boolean
  /** Set once an `error_page` has taken over: the status that the response gets, or 0 for the page's own. */
  errorStatus: number | null
  proxying: Proxying | null
  /** Each server that was tried, for the log. */
  attempts: { address: string; status: number; began: Ns; ended: Ns | null }[]
  proxyHost: { authority: string; port: number } | null
  upstreamHeaders: Headers
  response: { status: number; headers: Headers; isChunked: boolean; hasBody: boolean; sent: number } | null
  isAnswered: boolean
}

export interface Proxying {
  phase: 'body' | 'resolving' | 'connecting' | 'sending' | 'waiting' | 'relaying' | 'tunnel'
  uri: string
  /** A named group is shared with other requests. */
  group: Group | null
  tried: number[]
  member: Member | null
  fd: number | null
  timer: number | null
  began: Ns
  wasSent: boolean
  decoder: HttpDecoder
  /** What waits in the buffer; null if the response is not buffered. */
  buffer: Uint8Array[] | null
  isPaused: boolean
}

export type Timer = { idle: number } | { late: number }

/** What every part of nginx works on. */
export interface RequestContext {
  io: ServerIo
  state: State
  request: Request
}

/** How a phase ends a request: with a response of its own, an error page, or another URI. */
export type Outcome =
  | { kind: 'content'; status: number; headers: Headers; body: Uint8Array }
  | { kind: 'error'; status: number; location?: string }
  | { kind: 'redirect'; uri: string }
  | { kind: 'proxy' }
