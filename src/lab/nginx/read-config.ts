import { matchesWildcard } from '../../contract/container.ts'
import { byteString } from '../../lib/bytes.ts'
import { getParentFolder, joinContainerPath } from '../paths.ts'
import { findClosestName } from '../problems.ts'
import {
  COMBINED_FORMAT,
  DEFAULT_SETTINGS,
  PREFIXED_VARIABLE,
  VARIABLE,
  VARIABLES,
  type Listen,
  type Location,
  type NginxConfig,
  type Scope,
  type Settings,
  type VariableMap,
  type VirtualServer,
} from './config.ts'
import { isRealDirective, REAL_DIRECTIVES } from './directive-names.ts'
import { describeUnread, describeUnreadArguments } from './ignored.ts'
import { readRegexPattern, readStep, type ConfigReadState, type Remark } from './rewrite-directives.ts'
import { SETTINGS } from './settings.ts'
import { ConfigError, MAX_NESTING_DEPTH, parseDirectives, type Directive, type Place } from './syntax.ts'
import { readProxyPass, readUpstream } from './upstreams.ts'
import { requireArgs, requireBlock } from './values.ts'

/**
 * Reads the configuration that begins at the path `main`. `remarks`: what a lab does differently. Throws a ConfigError
 * where nginx would not start.
 */
export function readConfig(
  texts: ReadonlyMap<string, string>,
  main: string,
): { config: NginxConfig; remarks: Remark[] } {
  const config: NginxConfig = {
    servers: [],
    upstreams: new Map(),
    maps: new Map(),
    logFormats: new Map([['combined', COMBINED_FORMAT]]),
  }
  const reading: ConfigReadState = { config, remarks: [], defined: new Set(VARIABLES), used: [] }
  const start = { file: main, line: 1 }
  const top = withIncludes([{ name: 'include', args: [main], ...start }], { texts, main, left: MAX_INCLUDES }, 0)
  // A module may add any directive.
  if (!top.some(({ name }) => name === 'load_module')) refuseUnknown(top)
  for (const directive of top) {
    if (directive.name === 'http') readHttp(requireBlock(directive), reading)
    else if (directive.name === 'events') for (const inner of directive.block ?? []) skip(inner, reading)
    else if (/^(server|upstream|location|map)$/.test(directive.name)) notHere(directive)
    else skip(directive, reading)
  }
  if (!top.some(({ name }) => name === 'events')) throw new ConfigError(start, 'no "events" section in configuration')
  noteUnknownVariables(reading)
  for (const place of reading.used)
    reading.remarks.push(...describeUnreadArguments(place).map((message) => ({ place, message })))
  return { config, remarks: reading.remarks }
}

/** Files that include each other several times would otherwise take exponential time. */
const MAX_INCLUDES = 2000

interface Including {
  texts: ReadonlyMap<string, string>
  main: string
  left: number
}

function withIncludes(directives: readonly Directive[], including: Including, depth: number): Directive[] {
  const { texts, main } = including
  return directives.flatMap((directive) => {
    if (depth > MAX_NESTING_DEPTH) throw new ConfigError(directive, 'blocks and includes are nested too deeply')
    if (directive.name !== 'include')
      return directive.block ? { ...directive, block: withIncludes(directive.block, including, depth + 1) } : directive
    const wanted = joinContainerPath(getParentFolder(main), requireArgs(directive, 1)[0])
    const paths = /[*?[]/.test(wanted) ? [...texts.keys()].filter((path) => fits(wanted, path)).sort() : [wanted]
    return paths.flatMap((path) => {
      const text = texts.get(path)
      if (text === undefined) throw new ConfigError(directive, `open() "${path}" failed (2: No such file or directory)`)
      if (including.left-- === 0) throw new ConfigError(directive, 'too many files are included')
      return withIncludes(parseDirectives(byteString(text), path), including, depth + 1)
    })
  })
}

function fits(pattern: string, path: string): boolean {
  const [wanted, steps] = [pattern.split('/'), path.split('/')]
  return wanted.length === steps.length && wanted.every((step, i) => matchesWildcard(step, steps[i]!))
}

/** The other blocks have data, such as `map` and `types`, or directives that a lab does not read. */
const WITH_DIRECTIVES = /^(events|http|server|location|if|upstream|limit_except)$/

function refuseUnknown(block: readonly Directive[]): void {
  for (const directive of block) {
    const { name } = directive
    if (!isRealDirective(name))
      throw new ConfigError(directive, `unknown directive "${name}"`, findClosestName(name, REAL_DIRECTIVES))
    if (WITH_DIRECTIVES.test(name)) refuseUnknown(directive.block ?? [])
  }
}

function notHere(directive: Directive): never {
  throw new ConfigError(directive, `"${directive.name}" directive is not allowed here`)
}

function skip(directive: Directive, { remarks }: ConfigReadState): void {
  const message = describeUnread(directive)
  if (message !== undefined) remarks.push({ place: directive, message })
}

/** Returns a block's settings, and its other directives. The settings count wherever in the block they stand. */
function split(block: readonly Directive[], outer: Settings, reading: ConfigReadState): [Settings, Directive[]] {
  const own: Partial<Settings> = {}
  const others = block.filter((directive) => {
    if (!Object.hasOwn(SETTINGS, directive.name)) return true
    Object.assign(own, SETTINGS[directive.name]!(directive, own))
    reading.used.push(directive)
    return false
  })
  return [{ ...outer, ...own }, others]
}

function readHttp(block: readonly Directive[], reading: ConfigReadState): void {
  const { config } = reading
  const [settings, others] = split(block, DEFAULT_SETTINGS, reading)
  for (const directive of others.filter(({ name }) => name === 'upstream'))
    for (const other of readUpstream(directive, reading)) skip(other, reading)
  for (const directive of others) {
    if (directive.name === 'server') config.servers.push(readServer(directive, settings, reading))
    else if (directive.name === 'map') readMap(directive, reading)
    else if (directive.name === 'log_format') {
      const [name, ...parts] = requireArgs(directive, 2, Infinity)
      config.logFormats.set(name, parts.filter((part) => !part.startsWith('escape=')).join(''))
      reading.used.push(directive)
    } else if (/^(http|events|location|listen|proxy_pass|user|worker_processes)$/.test(directive.name))
      notHere(directive)
    else if (directive.name !== 'upstream') skip(directive, reading)
  }
}

function readMap(directive: Directive, reading: ConfigReadState): void {
  const [source, variable] = requireArgs(directive, 2)
  const map: VariableMap = { source, exact: new Map(), patterns: [], otherwise: '' }
  for (const entry of requireBlock(directive)) {
    const { name: key, args } = entry
    const [value] = args
    if (value === undefined) skip(entry, reading)
    else if (key === 'default') map.otherwise = value
    else if (key.startsWith('~')) map.patterns.push([readRegexPattern(entry, key, '', reading), value])
    else map.exact.set(key.replace(/^\\/, '').toLowerCase(), value)
    reading.used.push(entry)
  }
  reading.config.maps.set(variable.slice(1).toLowerCase(), map)
  reading.defined.add(variable.slice(1).toLowerCase())
  reading.used.push(directive)
}

function readServer(server: Directive, outer: Settings, reading: ConfigReadState): VirtualServer {
  const named = (name: string): Directive[] => requireBlock(server).filter((one) => one.name === name)
  const listens = named('listen').flatMap((one) => readListen(one, reading))
  const names = named('server_name').flatMap((one) =>
    requireArgs(one, 1, Infinity).map((name) =>
      name.startsWith('~') ? `~${readRegexPattern(one, '~*', name.slice(1), reading)}` : name.toLowerCase(),
    ),
  )
  const rest = requireBlock(server).filter(({ name }) => name !== 'listen' && name !== 'server_name')
  return {
    ...readScope(rest, outer, null, reading),
    listens:
      named('listen').length > 0 ? listens : [{ port: 80, isDefault: false, isSecure: false, isLoopback: false }],
    names: names.length > 0 ? names : [''],
  }
}

function readListen(directive: Directive, { remarks }: ConfigReadState): Listen[] {
  const [address, ...options] = requireArgs(directive, 1, Infinity)
  const remark = (message: string): number => remarks.push({ place: directive, message })
  if (address.startsWith('unix:') || options.includes('quic')) {
    remark(`nginx does not listen on ${address} here, because the network of a lab has only TCP`)
    return []
  }
  const port = Number(/(?:^|:)(\d+)$/.exec(address)?.[1] ?? (/^\[.*\]$|^[^:$]+$/.test(address) ? 80 : 0))
  if (port < 1 || port > 65_535)
    throw new ConfigError(directive, `invalid port in "${address}" of the "listen" directive`)
  const isSecure = options.includes('ssl')
  if (isSecure && !address.startsWith('['))
    remark(`a lab's nginx has no TLS, so port ${port} speaks plain HTTP. Write http:// and the port in its address`)
  if (options.includes('proxy_protocol')) remark('`proxy_protocol` has no effect in a lab. Send plain HTTP')
  if (!isSecure) describeUnreadArguments(directive).forEach(remark)
  const isDefault = options.includes('default_server') || options.includes('default')
  return [{ port, isDefault, isSecure, isLoopback: /^(127\.|localhost\b|\[::1\])/.test(address) }]
}

type Within = Pick<Location, 'modifier' | 'path'> | null

/** Reads the inside of a server (`within` is null), of a location, or of an `if` in either. */
function readScope(block: readonly Directive[], outer: Settings, within: Within, reading: ConfigReadState): Scope {
  const [settings, others] = split(block, outer, reading)
  const alias = others.find(({ name }) => name === 'alias')
  if (alias) settings.root = { path: requireArgs(alias, 1)[0], alias: within ?? notHere(alias) }
  const scope: Scope = { settings, script: [], locations: [] }
  for (const directive of others) {
    const { name } = directive
    const step = readStep(directive, reading, (inner) => readScope(inner, settings, within, reading))
    if (step) scope.script.push(step)
    else if (name === 'location') scope.locations.push(readLocation(directive, scope, reading))
    else if (name === 'try_files') scope.tryFiles = requireArgs(directive, 2, Infinity)
    else if (/^(proxy|uwsgi|fastcgi|scgi|grpc)_pass$/.test(name))
      scope.proxy = readProxyPass(directive, within ?? notHere(directive), reading)
    else if (/^(http|server|upstream|map|listen|server_name)$/.test(name)) notHere(directive)
    else if (name !== 'alias') {
      skip(directive, reading)
      continue
    }
    reading.used.push(directive)
  }
  return scope
}

function readLocation(directive: Directive, { settings, locations }: Scope, reading: ConfigReadState): Location {
  const [first, second] = requireArgs(directive, 1, 2)
  const [, sign = '', rest = ''] =
    second === undefined ? /^(=|~\*?|)([^]*)$/.exec(first)! : ([null, first, second] as const)
  if (!['', '=', '^~', '~', '~*'].includes(sign))
    throw new ConfigError(directive, `invalid location modifier "${sign}"`)
  const within: Within = sign.startsWith('~')
    ? { modifier: '~', path: readRegexPattern(directive, sign, rest, reading) }
    : { modifier: rest.startsWith('@') ? '@' : (sign as Location['modifier']), path: rest }
  const kindOf = ({ modifier }: NonNullable<Within>): string => (modifier === '^~' ? '' : modifier)
  if (!/[~@]/.test(kindOf(within)) && locations.some((one) => one.path === rest && kindOf(one) === kindOf(within)))
    throw new ConfigError(directive, `duplicate location "${rest}"`)
  return { ...within, ...readScope(requireBlock(directive), settings, within, reading) }
}

function noteUnknownVariables({ used, defined, remarks }: ConfigReadState): void {
  const unknown = new Map<string, Place>()
  for (const directive of used)
    for (const [, , braced, bare] of directive.args.join(' ').matchAll(VARIABLE)) {
      const name = (braced ?? bare)?.toLowerCase()
      if (name !== undefined && !defined.has(name) && !PREFIXED_VARIABLE.test(name) && !unknown.has(name))
        unknown.set(name, directive)
    }
  for (const [name, place] of unknown)
    remarks.push({
      place,
      message: `$${name} is empty in a lab. docs/projects/NGINX.md lists the variables of its nginx`,
    })
}
