import type { NginxConfig, Peer } from '../../lab/nginx/config.ts'
import { runEntryPoint } from '../../lab/nginx/entry-point.ts'
import { imageFiles, INGRESS_IMAGE, parseNginxVersion } from '../../lab/nginx/image.ts'
import { readConfig } from '../../lab/nginx/read-config.ts'
import { ConfigError } from '../../lab/nginx/syntax.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../server.ts'
import { createUpstreamGroup } from './balancer.ts'
import { closeClient, readRequests } from './clients.ts'
import { errorLine } from './log.ts'
import { followOutcome } from './phases.ts'
import * as proxy from './proxy.ts'
import { hangUp } from './response.ts'
import type { Outcome, StartSpec, State, Timer, RequestContext } from './state.ts'

/** [NG1] nginx as a reverse proxy and a server of files. src/lab/nginx reads its configuration. */
export const nginx: SimulatedServer<State> = {
  start(io, spec) {
    const state: State = {
      ...configure(io, spec),
      groups: new Map(),
      starting: new Map(),
      addresses: new Map(),
      clients: new Map(),
      clientOf: new Map(),
      connections: 0,
      host: { name: spec.hostname, address: spec.ip, version: parseNginxVersion(spec.image ?? ''), startedAt: io.wall },
      omitted: spec.omitted ?? [],
    }
    const { image, volumes = [], argv, env, cwd } = spec
    if (image === INGRESS_IMAGE) state.reloads = { image, volumes, argv, env, cwd }
    // nginx looks up the names of its upstreams once, before it listens.
    const hosts = new Set(peersOf(state.config).map(({ host }) => host.toLowerCase()))
    for (const host of hosts) {
      if (state.omitted.includes(host)) state.addresses.set(host, [''])
      else if (!/^[\d.]+$/.test(host)) state.starting.set(io.lookUp(host), host)
    }
    if (state.starting.size === 0) listen(io, state)
    return state
  },

  found(io, state, lookup, addresses) {
    const host = state.starting.get(lookup)
    if (host === undefined) return forUpstream(io, state, lookup, (turn) => proxy.resolved(turn, addresses))
    if (!addresses?.length) {
      const { written, place } = peersOf(state.config).find((peer) => peer.host.toLowerCase() === host)!
      throw refusal(io, `host not found in upstream "${written}" in ${place}`)
    }
    state.addresses.set(host, addresses)
    state.starting.delete(lookup)
    if (state.starting.size === 0) listen(io, state)
  },

  opened(_io, state, fd) {
    const decoder = proxy.streamDecoder('request')
    state.clients.set(fd, { fd, number: ++state.connections, decoder, held: [], request: null, idleTimer: null })
  },

  connected: (io, state, fd, isConnected, errno) =>
    forUpstream(io, state, fd, (turn) => proxy.upstreamConnected(turn, isConnected, errno)),

  data(io, state, fd, bytes) {
    const client = state.clients.get(fd)
    if (!client) return forUpstream(io, state, fd, (turn) => proxy.upstreamData(turn, bytes))
    client.held.push(bytes)
    readRequests(io, state, client)
  },

  drained(io, state, fd) {
    const request = state.clients.get(fd)?.request
    if (request) proxy.clientDrained({ io, state, request })
    else forUpstream(io, state, fd, (turn) => (proxy.upstreamDrained(turn), null))
  },

  closed(io, state, fd, errno) {
    const client = state.clients.get(fd)
    if (!client) return forUpstream(io, state, fd, (turn) => proxy.upstreamClosed(turn, errno))
    const { request } = client
    if (request && !request.isAnswered) {
      proxy.disconnect({ io, state, request }, false)
      hangUp({ io, state, request }, request.isComplete ? 499 : 400)
    }
    closeClient(io, state, client)
  },

  timer(io, state, what) {
    const timer = what as Timer
    if ('idle' in timer) closeClient(io, state, state.clients.get(timer.idle)!)
    else forClient(io, state, timer.late, proxy.timedOut)
  },

  /** Requests that have begun keep their configuration. The controller's upstreams are addresses, and need no lookup. */
  filesChanged(io, state) {
    if (!state.reloads) return
    Object.assign(state, configure(io, state.reloads))
    makeGroups(state)
  },

  disk: () => null,
}

const peersOf = ({ upstreams }: NginxConfig): Peer[] => [...upstreams.values()].flatMap(({ peers }) => peers)

function refusal(io: ServerIo, message: string): ServerExit {
  io.log(errorLine(io, 'emerg', message))
  return new ServerExit(`nginx: [emerg] ${message}`)
}

function configure(
  io: ServerIo,
  { image = '', volumes = [], argv, env, cwd }: StartSpec,
): Pick<State, 'config' | 'texts'> {
  const own = io.texts()
  // An empty named volume gets the files of the image, and hides nothing.
  const hidden = volumes
    .map(({ target }) => target)
    .filter((one) => io.paths().some((path) => path.startsWith(`${one}/`)))
  const start = runEntryPoint(new Map([...imageFiles(image, hidden), ...Object.entries(own)]), argv, env, cwd)
  try {
    const { config } = readConfig(start.texts, start.main)
    return { config, texts: new Map([...start.texts].filter(([path]) => !Object.hasOwn(own, path))) }
  } catch (error) {
    throw error instanceof ConfigError
      ? refusal(io, `${error.message} in ${error.place.file}:${error.place.line}`)
      : error
  }
}

function makeGroups(state: State): void {
  state.groups.clear()
  for (const [name, upstream] of state.config.upstreams)
    state.groups.set(
      name,
      createUpstreamGroup(name, upstream, ({ host }) => state.addresses.get(host.toLowerCase()) ?? [host]),
    )
}

function listen(io: ServerIo, state: State): void {
  makeGroups(state)
  const listens = state.config.servers.flatMap((server) => server.listens)
  for (const port of new Set(listens.map((one) => one.port)))
    io.listen(port, listens.every((one) => one.port !== port || one.isLoopback) ? 'own' : undefined)
  io.log(errorLine(io, 'notice', `nginx/${state.host.version}`))
  io.log(errorLine(io, 'notice', 'start worker processes'))
}

type Act = (turn: RequestContext) => Outcome | null

function forUpstream(io: ServerIo, state: State, fd: number, act: Act): void {
  const client = state.clientOf.get(fd)
  if (client !== undefined) forClient(io, state, client, act)
}

/** Goes on with a request that has waited, and then with those behind it. */
function forClient(io: ServerIo, state: State, fd: number, act: Act): void {
  const client = state.clients.get(fd)!
  const turn = { io, state, request: client.request! }
  followOutcome(turn, act(turn))
  readRequests(io, state, client)
}
