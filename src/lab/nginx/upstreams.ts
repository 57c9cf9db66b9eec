import { plainPeer, splitUrl, type Location, type Peer, type ProxyPass, type Upstream } from './config.ts'
import type { ConfigReadState } from './rewrite-directives.ts'
import { ConfigError, type Directive } from './syntax.ts'
import { requireArgs, requireBlock, readCountArg, readTimeArg } from './values.ts'

const NO_SOCKETS = 'the services of a lab share no Unix sockets. Let the application listen on a port, and name it here'

/** Reads an `upstream` block. Returns the directives in it that it does not know. */
export function readUpstream(directive: Directive, reading: ConfigReadState): Directive[] {
  const name = requireArgs(directive, 1)[0].toLowerCase()
  const upstream: Upstream = { peers: [], method: 'round-robin' }
  const block = requireBlock(directive)
  if (reading.config.upstreams.has(name)) throw new ConfigError(directive, `duplicate upstream "${name}"`)
  if (!block.some((one) => one.name === 'server')) throw new ConfigError(directive, 'no servers are inside upstream')
  reading.config.upstreams.set(name, upstream)
  return block.filter((one) => {
    if (one.name === 'server') upstream.peers.push(...readPeer(one, reading))
    else if (one.name === 'least_conn' || one.name === 'ip_hash') upstream.method = one.name
    // Like `keepalive`, it concerns connections that a lab does not keep.
    else return one.name !== 'keepalive_timeout'
    return false
  })
}

function readPeer(directive: Directive, { remarks }: ConfigReadState): Peer[] {
  const [written, ...options] = requireArgs(directive, 1, Infinity)
  if (written.startsWith('unix:')) {
    remarks.push({ place: directive, message: `${written} gets no requests, because ${NO_SOCKETS}` })
    return []
  }
  if (written.startsWith('[')) {
    remarks.push({
      place: directive,
      message: `${written} gets no requests, because a lab has no IPv6. Name a service`,
    })
    return []
  }
  const url = splitUrl(`http://${written}`)
  if (url?.uri !== '') throw new ConfigError(directive, `invalid host in upstream "${written}"`)
  const peer: Peer = { ...plainPeer(url.host, url.port), written, place: `${directive.file}:${directive.line}` }
  for (const option of options) {
    const [key, value = ''] = option.split('=')
    if (key === 'weight') peer.weight = Math.max(1, readCountArg(directive, value))
    else if (key === 'max_fails') peer.maxFails = readCountArg(directive, value)
    else if (key === 'fail_timeout') peer.failTimeout = readTimeArg(directive, value)
    else if (key === 'backup') peer.isBackup = true
    else if (key === 'down') peer.isDown = true
    else remarks.push({ place: directive, message: `\`${option}\` has no effect in a lab` })
  }
  return [peer]
}

export function readProxyPass(
  directive: Directive,
  { modifier, path }: Pick<Location, 'modifier' | 'path'>,
  { config, remarks }: ConfigReadState,
): ProxyPass {
  const [url] = requireArgs(directive, 1)
  const lacking = obstacleTo(directive.name, url)
  if (lacking) {
    remarks.push({ place: directive, message: `this location responds with 502, because ${lacking}` })
    return { url, prefix: path, lacking }
  }
  if (url.includes('$')) return { url, prefix: path }
  const parts = splitUrl(url)
  if (!parts)
    throw new ConfigError(
      directive,
      /^http:\/\//i.test(url) ? `invalid host in upstream "${url.slice(7)}"` : 'invalid URL prefix',
    )
  if (parts.uri !== '' && (modifier === '~' || modifier === '@'))
    throw new ConfigError(
      directive,
      '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block',
    )
  const name = parts.authority.toLowerCase()
  if (!config.upstreams.has(name)) {
    const peer = {
      ...plainPeer(parts.host, parts.port),
      written: parts.host,
      place: `${directive.file}:${directive.line}`,
    }
    config.upstreams.set(name, { peers: [peer], method: 'round-robin' })
  }
  return { url, prefix: path }
}

function obstacleTo(name: string, url: string): string | null {
  if (name !== 'proxy_pass')
    return `a lab does not support \`${name}\`. ${name === 'grpc_pass' ? 'Call the service directly' : 'Serve HTTP, as gunicorn does, and write `proxy_pass`'}`
  if (/^https:/i.test(url)) return "a lab's nginx has no TLS. Write http://"
  if (/^http:\/\/\[/i.test(url)) return 'a lab has no IPv6. Name a service'
  return /^http:\/\/unix:/i.test(url) ? NO_SOCKETS : null
}
