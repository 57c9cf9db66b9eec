/**
 * An nginx configuration as plain data. Its texts have one character for each byte, as on the wire, and most of them
 * may contain variables. Times are in milliseconds.
 */
export interface NginxConfig {
  servers: VirtualServer[]
  /** The named groups, and one for each address that a `proxy_pass` names. */
  upstreams: Map<string, Upstream>
  maps: Map<string, VariableMap>
  logFormats: Map<string, string>
}

export interface VirtualServer extends Scope {
  listens: Listen[]
  names: string[]
}

/** `isSecure`: the real one would speak TLS here. */
export interface Listen {
  port: number
  isDefault: boolean
  isSecure: boolean
  isLoopback: boolean
}

/** What a `server`, a `location` or an `if` says. */
export interface Scope {
  settings: Settings
  script: Step[]
  locations: Location[]
  proxy?: ProxyPass
  tryFiles?: string[]
}

/** With `~`, `path` is a regular expression; that of `~*` begins with (?i). */
export interface Location extends Scope {
  modifier: '' | '=' | '^~' | '~' | '@'
  path: string
}

/** `prefix`: the part of a request's path that the URI in `url` replaces. `lacking`: why a lab cannot pass it on. */
export interface ProxyPass {
  url: string
  prefix: string
  lacking?: string
}

/** The directives of the rewrite module, which run in their order. */
export type Step =
  | { kind: 'return'; status: number; text?: string }
  | { kind: 'rewrite'; pattern: string; replacement: string; flag: string }
  | { kind: 'set'; name: string; value: string }
  | { kind: 'break' }
  | { kind: 'if'; condition: Condition; scope: Scope }

/** The operator '' asks whether `left` is neither empty nor 0. */
export interface Condition {
  operator: '' | '=' | '~' | '-f' | '-d' | '-e'
  isNegated: boolean
  left: string
  right: string
}

export interface Upstream {
  peers: Peer[]
  method: 'round-robin' | 'least_conn' | 'ip_hash'
}

export interface Peer {
  host: string
  port: number
  weight: number
  maxFails: number
  failTimeout: number
  isBackup: boolean
  isDown: boolean
  /** For the message if its host does not exist: as it is written, and where. */
  written: string
  place: string
}

export interface VariableMap {
  source: string
  exact: Map<string, string>
  patterns: [pattern: string, value: string][]
  otherwise: string
}

/** What an inner block inherits. A list is inherited only by a block that adds nothing to it. */
export interface Settings {
  /** `alias`: the location whose path the folder replaces. */
  root: { path: string; alias?: Pick<Location, 'modifier' | 'path'> }
  index: string[]
  types: [extension: string, type: string][]
  defaultType: string
  charset: string
  expires: string
  addHeaders: { name: string; value: string; always: boolean }[]
  /** `status`: what the response gets; 0 for that of the page, and -1 for that of the error. */
  errorPages: { code: number; status: number; uri: string }[]
  access: { allows: boolean; range: string }[]
  isInternal: boolean
  maxBody: number
  headerBuffers: { count: number; size: number }
  keepaliveTimeout: number
  serverTokens: boolean
  absoluteRedirect: boolean
  portInRedirect: boolean
  underscoresInHeaders: boolean
  /** The names of the formats; '' for `off`. */
  accessLogs: string[]
  hasResolver: boolean
  setHeaders: [name: string, value: string][]
  hideHeaders: string[]
  passHeaders: string[]
  redirects: string[][]
  httpVersion: string
  buffering: boolean
  /** The most that the head of an upstream's response may have. */
  bufferSize: number
  interceptErrors: boolean
  connectTimeout: number
  sendTimeout: number
  readTimeout: number
  nextUpstream: string[]
  nextUpstreamTries: number
  nextUpstreamTimeout: number
}

/** Source: https://nginx.org/en/docs/dirindex.html */
export const DEFAULT_SETTINGS: Readonly<Settings> = {
  root: { path: '/etc/nginx/html' },
  index: ['index.html'],
  types: [
    ['html', 'text/html'],
    ['gif', 'image/gif'],
    ['jpg', 'image/jpeg'],
  ],
  defaultType: 'text/plain',
  charset: 'off',
  expires: 'off',
  addHeaders: [],
  errorPages: [],
  access: [],
  isInternal: false,
  maxBody: 1024 * 1024,
  headerBuffers: { count: 4, size: 8192 },
  keepaliveTimeout: 75_000,
  serverTokens: true,
  absoluteRedirect: true,
  portInRedirect: true,
  underscoresInHeaders: false,
  accessLogs: ['combined'],
  hasResolver: false,
  setHeaders: [],
  hideHeaders: [],
  passHeaders: [],
  redirects: [['default']],
  httpVersion: '1.0',
  buffering: true,
  bufferSize: 4096,
  interceptErrors: false,
  connectTimeout: 60_000,
  sendTimeout: 60_000,
  readTimeout: 60_000,
  nextUpstream: ['error', 'timeout'],
  nextUpstreamTries: 0,
  nextUpstreamTimeout: 0,
}

export const COMBINED_FORMAT =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'

export const VARIABLE = /\$(?:([1-9])|\{(\w+)\}|(\w+))/g

/** The variables that a lab's nginx has, besides those with a prefix and those that a configuration defines. */
export const VARIABLES = [
  'args',
  'body_bytes_sent',
  'connection',
  'content_length',
  'content_type',
  'document_root',
  'document_uri',
  'host',
  'hostname',
  'https',
  'is_args',
  'msec',
  'proxy_add_x_forwarded_for',
  'proxy_host',
  'proxy_port',
  'query_string',
  'remote_addr',
  'remote_port',
  'remote_user',
  'request',
  'request_filename',
  'request_id',
  'request_method',
  'request_time',
  'request_uri',
  'scheme',
  'server_addr',
  'server_name',
  'server_port',
  'server_protocol',
  'status',
  'time_iso8601',
  'time_local',
  'upstream_addr',
  'upstream_response_time',
  'upstream_status',
  'uri',
] as const

export const PREFIXED_VARIABLE = /^(http|arg|cookie|upstream_http|sent_http)_(.+)$/

/** Splits the argument of `proxy_pass`; null if it is no HTTP address. `authority` is the value of $proxy_host. */
export function splitUrl(url: string): { authority: string; host: string; port: number; uri: string } | null {
  const [, host, port, uri = ''] = /^http:\/\/([^/:?]+)(?::(\d{1,5}))?([/?][^]*)?$/i.exec(url) ?? []
  if (host === undefined) return null
  return {
    authority: port === undefined || port === '80' ? host : `${host}:${port}`,
    host,
    port: Number(port ?? 80),
    uri,
  }
}

export const plainPeer = (host: string, port: number): Omit<Peer, 'written' | 'place'> => ({
  host,
  port,
  weight: 1,
  maxFails: 1,
  failTimeout: 10_000,
  isBackup: false,
  isDown: false,
})
