import { Document, Scalar, isMap, type YAMLMap } from 'yaml'
import type { Files } from '../../contract/files.ts'
import { listProcessNames, getServerSystem, type Lab, type LabService, type NetworkProbe } from '../../contract/lab.ts'
import { lacksProbe } from './dockerfile.ts'
import {
  getDirectHostname,
  toProjectProcess,
  listProjectLinks,
  getProcessNetwork,
  type ProjectLink,
} from './proxy-links.ts'

const API = 8474
const TAP_CONTROL = 8475
/** The first port of toxiproxy's listeners for the client, and that of the tap's. */
const CLIENT_PORTS = 18001
const TAP_PORTS = 20001

interface Wiring {
  /** A Compose file that `docker compose up` lays over the project's own. */
  override: string
  /** The configurations of toxiproxy, of the tap and of the checks. */
  toxiproxy: unknown
  tap: unknown
  lab: unknown
}

/**
 * A process of a project as a container. The first replica is the service in the Compose file; the others are further
 * services.
 */
interface Container {
  key: string
  process: string
  service: LabService
  network: string
}

const containersOf = (lab: Lab): Container[] =>
  lab.services.flatMap((service) =>
    listProcessNames(service).map((process, i) => ({
      key: i === 0 ? service.name : process,
      process,
      service,
      network: getProcessNetwork(service, process),
    })),
  )

/**
 * Puts toxiproxy and the tap between all services of a project. Each program shares a network only with toxiproxy,
 * which has the names of all others there. Toxiproxy forwards a link to the tap, and the tap to the service. `base`:
 * the project's own Compose file.
 */
export function wireThroughToxiproxy(lab: Lab, base: string, files: Files): Wiring {
  const links = listProjectLinks(lab)
  const containers = containersOf(lab)
  const networks = [...new Set(containers.map(({ network }) => network))]
  const addressIn = (network: string) => `10.201.${networks.indexOf(network)}.2`
  const clientPort = (link: ProjectLink) => CLIENT_PORTS + links.filter(({ from }) => from === 'client').indexOf(link)
  const tapPort = (link: ProjectLink) => TAP_PORTS + links.indexOf(link)
  const listenOf = (link: ProjectLink) =>
    link.from === 'client' ? `0.0.0.0:${clientPort(link)}` : `${addressIn(`at-${link.from}`)}:${link.port}`
  const ofClient = links.filter(({ from }) => from === 'client')
  const upstreams = ({ to, port }: ProjectLink) =>
    Object.fromEntries(
      containers
        .filter(({ service }) => service.name === to)
        .map(({ process }) => [process, `${getDirectHostname(process)}:${port}`]),
    )
  return {
    override: overrideOf(lab, base, files, containers, networks, addressIn, ofClient.map(clientPort)),
    toxiproxy: links.map((link) => ({
      name: link.name,
      listen: listenOf(link),
      upstream: `tap:${tapPort(link)}`,
      enabled: true,
    })),
    tap: {
      control: `0.0.0.0:${TAP_CONTROL}`,
      links: links.map((link) => ({ ...link, listen: `0.0.0.0:${tapPort(link)}`, upstreams: upstreams(link) })),
    },
    lab: {
      toxiproxy: `http://127.0.0.1:${API}`,
      tap: `http://127.0.0.1:${TAP_CONTROL}`,
      links: links.map(({ name, from, to }) => ({ name, from, to })),
      processes: Object.fromEntries(
        containers.map(({ key, process, service }) => [
          process,
          {
            ...toProjectProcess(service),
            container: key,
            address: service.published[0] ? `127.0.0.1:${service.published[0].host}` : null,
          },
        ]),
      ),
      client: Object.fromEntries(ofClient.map((link) => [`${link.to}:${link.port}`, `127.0.0.1:${clientPort(link)}`])),
    },
  }
}

function overrideOf(
  lab: Lab,
  base: string,
  files: Files,
  containers: Container[],
  networks: string[],
  addressIn: (network: string) => string,
  clientPorts: number[],
): string {
  const root = rootFrom(base)
  const document = new Document({
    services: {
      ...Object.fromEntries(
        containers.map(({ key, process, service, network }) => [
          key,
          {
            ...(key === service.name ? {} : { extends: { file: base.split('/').at(-1), service: service.name } }),
            ...(service.replicas > 1 ? { deploy: { replicas: 1 } } : {}),
            networks: { [network]: { aliases: [getDirectHostname(process)] } },
            ...(getServerSystem(service) === undefined
              ? {
                  depends_on: { toxiproxy: { condition: 'service_started' }, tap: { condition: 'service_started' } },
                  ...forDocker(service, files, root),
                }
              : {}),
          },
        ]),
      ),
      toxiproxy: {
        image: 'ghcr.io/shopify/toxiproxy:2.12.0',
        command: ['-host=0.0.0.0', '-config=/faultline/toxiproxy.json'],
        volumes: [`${root}/faultline:/faultline:ro`],
        ports: [API, ...clientPorts].map((port) => `127.0.0.1:${port}:${port}`),
        networks: {
          between: {},
          ...Object.fromEntries(
            networks.map((network) => [
              network,
              {
                ipv4_address: addressIn(network),
                aliases: lab.services
                  .filter(
                    ({ name }) =>
                      !containers.some((container) => container.network === network && container.service.name === name),
                  )
                  .map(({ name }) => name),
              },
            ]),
          ),
        },
      },
      tap: {
        image: 'python:3.14-slim',
        command: ['python', '-u', '/faultline/tap.py', '/faultline/tap.json'],
        volumes: [`${root}/faultline:/faultline:ro`],
        ports: [`127.0.0.1:${TAP_CONTROL}:${TAP_CONTROL}`],
        networks: ['between', ...networks],
      },
    },
    networks: {
      between: {},
      ...Object.fromEntries(
        networks.map((network, i) => [network, { ipam: { config: [{ subnet: `10.201.${i}.0/24` }] } }]),
      ),
    },
  })
  for (const { key } of containers.filter(({ service }) => namesNetworks(service))) replaceNetworks(document, key)
  document.commentBefore = ` Puts toxiproxy and a tap between the services; \`docker compose up\` reads it by itself.\n Without them: docker compose -f ${base} up`
  return document.toString({ lineWidth: 0 })
}

/** An override for a project that toxiproxy cannot be put into. */
export function unwiredOverride({ services }: Lab, base: string, files: Files): string {
  const programs = services.filter((service) => getServerSystem(service) === undefined)
  const document = new Document({
    services: Object.fromEntries(programs.map((service) => [service.name, forDocker(service, files, rootFrom(base))])),
  })
  document.commentBefore = ' Makes the services run in Docker as they do in a lab.'
  return document.toString({ lineWidth: 0 })
}

/** The path to the project's root. Compose resolves the paths in all its files from the folder of the first. */
const rootFrom = (base: string): string => '../'.repeat(base.split('/').length - 1).slice(0, -1) || '.'

/** What a lab provides by itself, and Docker has to be told. */
const forDocker = (service: LabService, files: Files, root: string): object => ({
  ...('PYTHONUNBUFFERED' in service.environment ? {} : { environment: { PYTHONUNBUFFERED: '1' } }),
  ...(lacksProbe(service, files) ? { healthcheck: { test: ['CMD', 'python', '-c', probeOf(service)] } } : {}),
  ...(isBarePython(service) ? { image: RESET, build: root } : {}),
})

/** The same healthcheck with Python, which every image has. */
function probeOf({ healthcheck }: LabService): string {
  const { port, ...probe } = healthcheck!.probe as NetworkProbe
  if (probe.kind === 'tcp') return `import socket; socket.create_connection(('localhost', ${port}), 10)`
  return `import urllib.request; urllib.request.urlopen('http://localhost:${port}${probe.path.replaceAll('$', '$$$$')}', timeout=10)`
}

/** Removes the value of the other file (Compose 2.24). */
const RESET = Object.assign(new Scalar(null), { tag: '!reset' })

/** Python's own image without a build. A lab adds the project's files and packages to it; Docker does not. */
const isBarePython = ({ image, context }: LabService): boolean =>
  context === '' && /^(docker\.io\/)?(library\/)?python(:|@|$)/.test(image ?? '')

const namesNetworks = ({ networks }: LabService): boolean => networks.some((network) => network !== 'default')

/**
 * Replaces the networks of a service instead of merging them (Compose 2.24). In two networks, one name would mean two
 * services.
 */
function replaceNetworks(document: Document, service: string): void {
  const networks = document.getIn(['services', service, 'networks'], true)
  if (isMap(networks)) (networks as YAMLMap).tag = '!override'
  else if (networks instanceof Scalar) networks.tag = '!override'
}
