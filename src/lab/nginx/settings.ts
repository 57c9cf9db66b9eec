import type { Settings } from './config.ts'
import { ConfigError, type Directive } from './syntax.ts'
import {
  requireArgs,
  requireBlock,
  readCountArg,
  readFlagArg,
  throwInvalidValue,
  readSizeArg,
  parseNginxTime,
  readTimeArg,
} from './values.ts'

/** Reads a directive. `own`: what the same block has said so far. */
type Reader = (directive: Directive, own: Partial<Settings>) => Partial<Settings>

const NEXT_UPSTREAM = /^(error|timeout|invalid_header|non_idempotent|off|http_(50[0234]|40[34]|429))$/

const access: Reader = (d, { access: earlier = [] }) => ({
  access: [...earlier, { allows: d.name === 'allow', range: requireArgs(d, 1)[0] }],
})

/** The directives whose values inner blocks inherit. */
export const SETTINGS: Readonly<Record<string, Reader>> = {
  root: (d) => ({ root: { path: requireArgs(d, 1)[0].replace(/\/$/, '') } }),
  index: (d, { index = [] }) => ({ index: [...index, ...requireArgs(d, 1, Infinity)] }),
  types: (d, { types = [] }) => ({
    types: [...types, ...requireBlock(d).flatMap(({ name, args }) => args.map((one): [string, string] => [one, name]))],
  }),
  default_type: (d) => ({ defaultType: requireArgs(d, 1)[0] }),
  charset: (d) => ({ charset: requireArgs(d, 1)[0] }),
  expires(d) {
    const value = requireArgs(d, 1, 2).at(-1)!
    return /^(off|max|epoch|@.*|.*\$.*)$/.test(value) || parseNginxTime(value.replace(/^[+-]/, '')) !== null
      ? { expires: value }
      : throwInvalidValue(d)
  },
  add_header(d, { addHeaders = [] }) {
    const [name, value, last] = requireArgs(d, 2, 3)
    if (last !== undefined && last !== 'always') throw new ConfigError(d, `invalid parameter "${last}"`)
    return { addHeaders: [...addHeaders, { name, value, always: last !== undefined }] }
  },
  error_page(d, { errorPages = [] }) {
    const codes = requireArgs(d, 2, Infinity).slice(0, -1)
    const status = codes.at(-1)!.startsWith('=') ? readCountArg(d, codes.pop()!.slice(1) || '0') : -1
    return {
      errorPages: [...errorPages, ...codes.map((one) => ({ code: readCountArg(d, one), status, uri: d.args.at(-1)! }))],
    }
  },
  allow: access,
  deny: access,
  internal: () => ({ isInternal: true }),
  client_max_body_size: (d) => ({ maxBody: readSizeArg(d) }),
  large_client_header_buffers(d) {
    const [count, size] = requireArgs(d, 2)
    return { headerBuffers: { count: readCountArg(d, count), size: readSizeArg({ ...d, args: [size!] }) } }
  },
  keepalive_timeout: (d) => ({ keepaliveTimeout: readTimeArg(d, requireArgs(d, 1, 2)[0]) }),
  server_tokens: (d) => ({ serverTokens: requireArgs(d, 1)[0] !== 'off' }),
  absolute_redirect: (d) => ({ absoluteRedirect: readFlagArg(d) }),
  port_in_redirect: (d) => ({ portInRedirect: readFlagArg(d) }),
  underscores_in_headers: (d) => ({ underscoresInHeaders: readFlagArg(d) }),
  access_log(d, { accessLogs = [] }) {
    const [path, format = 'combined'] = requireArgs(d, 1, Infinity)
    return { accessLogs: [...accessLogs, path === 'off' || path === '/dev/null' ? '' : format] }
  },
  resolver: () => ({ hasResolver: true }),
  proxy_set_header: (d, { setHeaders = [] }) => ({ setHeaders: [...setHeaders, [requireArgs(d, 2)[0], d.args[1]!]] }),
  proxy_hide_header: (d, { hideHeaders = [] }) => ({
    hideHeaders: [...hideHeaders, requireArgs(d, 1)[0].toLowerCase()],
  }),
  proxy_pass_header: (d, { passHeaders = [] }) => ({
    passHeaders: [...passHeaders, requireArgs(d, 1)[0].toLowerCase()],
  }),
  proxy_redirect: (d, { redirects = [] }) => ({ redirects: [...redirects, requireArgs(d, 1, 2)] }),
  proxy_http_version: (d) => ({ httpVersion: /^1\.[01]$/.exec(requireArgs(d, 1)[0])?.[0] ?? throwInvalidValue(d) }),
  proxy_buffering: (d) => ({ buffering: readFlagArg(d) }),
  proxy_buffer_size: (d) => ({ bufferSize: readSizeArg(d) }),
  proxy_intercept_errors: (d) => ({ interceptErrors: readFlagArg(d) }),
  proxy_connect_timeout: (d) => ({ connectTimeout: readTimeArg(d) }),
  proxy_send_timeout: (d) => ({ sendTimeout: readTimeArg(d) }),
  proxy_read_timeout: (d) => ({ readTimeout: readTimeArg(d) }),
  proxy_next_upstream: (d) => ({
    nextUpstream: requireArgs(d, 1, Infinity).map((one) => (NEXT_UPSTREAM.test(one) ? one : throwInvalidValue(d))),
  }),
  proxy_next_upstream_tries: (d) => ({ nextUpstreamTries: readCountArg(d) }),
  proxy_next_upstream_timeout: (d) => ({ nextUpstreamTimeout: readTimeArg(d) }),
}
