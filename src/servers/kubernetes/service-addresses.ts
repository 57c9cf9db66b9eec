import type { Service } from '../../contract/kubernetes.ts'
import { ApiError } from './api-error.ts'
import { createKeyedRng } from './identity.ts'
import type { Cluster } from './state.ts'
import { list } from './store.ts'

/** The first 86 node ports are left to manifests that choose their own, as in a real cluster. */
const FIRST_DRAWN_PORT = 30_086
const LAST_NODE_PORT = 32_767

/** An update that omits them keeps what was assigned. Source: pkg/registry/core/service/storage/storage.go */
export function keepAddresses({ spec: old }: Service, { spec }: Service): void {
  spec.clusterIP ||= old.clusterIP
  for (const port of spec.ports ?? []) {
    const assigned = old.ports?.find(({ name }) => name === port.name)?.nodePort
    if (assigned === undefined) continue
    if (spec.type === 'ClusterIP') {
      if (port.nodePort === assigned) delete port.nodePort
    } else if (!spec.ports.some(({ nodePort }) => nodePort === assigned)) port.nodePort ??= assigned
  }
}

/** Gives a Service the cluster IP and the node ports that it lacks. Throws if another has one that it asks for. */
export function assignAddresses(c: Cluster, { metadata: { name }, spec }: Service): void {
  const others = list(c, 'Service').filter(({ metadata }) => metadata.name !== name)
  const addresses = new Set(others.map((other) => other.spec.clusterIP))
  const nodePorts = new Set(others.flatMap((other) => (other.spec.ports ?? []).map(({ nodePort }) => nodePort)))
  const invalid = (cause: string): ApiError => new ApiError('Invalid', `Service "${name}" is invalid: ${cause}`)

  if (spec.clusterIP && spec.clusterIP !== 'None' && addresses.has(spec.clusterIP)) {
    const cause = `failed to allocate IP ${spec.clusterIP}: provided IP is already allocated`
    throw invalid(`spec.clusterIPs: Invalid value: ["${spec.clusterIP}"]: ${cause}`)
  }
  while (!spec.clusterIP) {
    const next = createKeyedRng(c, `address/${name}`)
    const address = `10.96.${1 + (next() % 255)}.${1 + (next() % 254)}`
    if (!addresses.has(address)) spec.clusterIP = address
  }
  if (spec.type === 'ClusterIP') return

  for (const [index, { nodePort }] of spec.ports.entries()) {
    if (!nodePort) continue
    if (nodePorts.has(nodePort))
      throw invalid(`spec.ports[${index}].nodePort: Invalid value: ${nodePort}: provided port is already allocated`)
    nodePorts.add(nodePort)
  }
  for (const port of spec.ports) {
    while (!port.nodePort) {
      const drawn = FIRST_DRAWN_PORT + (createKeyedRng(c, `port/${name}`)() % (LAST_NODE_PORT + 1 - FIRST_DRAWN_PORT))
      if (!nodePorts.has(drawn)) port.nodePort = drawn
      nodePorts.add(drawn)
    }
  }
}
