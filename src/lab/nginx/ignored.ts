import type { Directive } from './syntax.ts'

/** [NG5] What a lab's nginx accepts without following it. */

const anyOf = (names: string): RegExp => new RegExp(`^(${names.split(/\s+/).join('|')})$`)

/** Directives that only tune a real machine, or that qualify a directive which gets a note itself. */
const TUNING = anyOf(`user pid master_process pcre_jit error_log worker_(?!shutdown)\\w+ timer_resolution thread_pool
  use multi_accept accept_mutex\\w* \\w+_events debug_connection
  sendfile\\w* tcp_no(push|delay) aio directio output_buffers postpone_output open_(log_)?file_cache\\w* \\w+_hash_(max|bucket)_size
  gzip_(?!static)\\w+ ssl_(?!verify_client|client_certificate)\\w+ http2_\\w+ keepalive_disable zone lingering_time(out)?
  client_(body|header)_buffer_size \\w+_temp_path log_not_found proxy_(buffers|busy_buffers_size|temp_file_write_size)
  proxy_cache_bypass proxy_no_cache (uwsgi|fastcgi|scgi)_(?!pass$)\\w+`)

/** Directives that ask for what a lab's nginx does anyway. */
const AS_IT_IS = new Set(
  `autoindex off, auth_basic off, auth_request off, proxy_cache off, proxy_request_buffering on, etag on,
  proxy_pass_request_headers on, proxy_pass_request_body on, chunked_transfer_encoding on, merge_slashes on,
  server_name_in_redirect off, ignore_invalid_headers on, proxy_ignore_client_abort off, daemon off, gzip off,
  gzip_static off, http2 off, lingering_close on, reset_timedout_connection off, rewrite_log off,
  proxy_socket_keepalive off, keepalive 0`.split(/,\s+/),
)

const INSTEAD: Readonly<Record<string, string>> = {
  gzip: 'Nothing is compressed, whereas the real nginx holds back a buffered stream of one of `gzip_types` until its end',
  keepalive: 'Each request gets a new connection, so none is reused just as the upstream closes it',
}

/** Fewer than nginx's own default are a limit on purpose. */
const USUAL_CONNECTIONS = 512

/** What to say of a directive that a lab does not read; undefined if that cannot matter. */
export function describeUnread({ name, args }: Directive): string | undefined {
  const isLimit = name === 'worker_connections' && Number(args[0]) < USUAL_CONNECTIONS
  if (!isLimit && (TUNING.test(name) || AS_IT_IS.has(`${name} ${args[0]}`))) return undefined
  const more = Object.hasOwn(INSTEAD, name)
    ? INSTEAD[name]
    : 'docs/projects/NGINX.md lists the directives that its nginx reads'
  return `\`${name}\` has no effect in a lab. ${more}`
}

/** For the directives that a lab reads: the arguments that it does not, with the index from which they may stand. */
const ARGUMENTS: ReadonlyMap<string, [from: number, pattern: RegExp]> = new Map([
  ['listen', [1, /^(http2|so_keepalive=(?!off)|backlog=|rcvbuf=|sndbuf=)/]],
  ['access_log', [1, /^(if=|buffer=|flush=|gzip)/]],
  ['log_format', [1, /^escape=(json|none)/]],
  ['keepalive_timeout', [1, /./]],
  ['expires', [0, /^(modified$|@)/]],
  ['resolver', [1, /^valid=/]],
  ['server_tokens', [0, /^build$/]],
])

export function describeUnreadArguments({ name, args }: Directive): string[] {
  const [from, pattern] = ARGUMENTS.get(name) ?? []
  return args
    .slice(from)
    .filter((one) => pattern?.test(one))
    .map((one) => `\`${one}\` of \`${name}\` has no effect in a lab`)
}
