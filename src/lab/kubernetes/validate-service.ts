import type { Service } from '../../contract/kubernetes.ts'
import { duplicate, forbidden, forEach, invalid, oneOf, required, when, type FieldError } from './field-errors.ts'
import { dnsLabel, validateFormat, validateLabels, validatePort } from './name-formats.ts'
import { PROTOCOLS } from './validate-pod.ts'

/** In the order and the words of ValidateService in kubernetes/kubernetes, pkg/apis/core/validation/validation.go. */
export function validateService({ spec: { type, clusterIP, ports, selector } }: Service): FieldError[] {
  const isHeadless = clusterIP === 'None'
  const outside = ports.findIndex(({ nodePort }) => nodePort && (nodePort < 30000 || nodePort > 32767))
  // Node ports are allocated before anything is validated.
  if (outside >= 0 && (type === 'NodePort' || type === 'LoadBalancer')) {
    const detail = 'provided port is not in the valid range. The range of valid ports is 30000-32767'
    return invalid(`spec.ports[${outside}].nodePort`, ports[outside]!.nodePort, detail)
  }
  return [
    when(ports.length === 0 && !isHeadless && (type as string) !== 'ExternalName', required('spec.ports')),
    when(
      isHeadless && (type === 'NodePort' || type === 'LoadBalancer'),
      invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${type} services`),
    ),
    forEach('spec.ports', ports, ({ name, port, protocol, targetPort }, at, earlier) => [
      name ? validateFormat(`${at}.name`, name, dnsLabel) : when(ports.length > 1, required(`${at}.name`)),
      when(name && earlier.some((one) => one.name === name), duplicate(`${at}.name`, name)),
      validatePort(`${at}.port`, port),
      oneOf(`${at}.protocol`, protocol, PROTOCOLS),
      validatePort(`${at}.targetPort`, targetPort),
    ]),
    validateLabels('spec.selector', selector),
    oneOf('spec.type', type, ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort']),
    forEach('spec.ports', ports, ({ nodePort }, at) => [
      when(type === 'ClusterIP' && nodePort, forbidden(`${at}.nodePort`, "may not be used when `type` is 'ClusterIP'")),
    ]),
    forEach('spec.ports', ports, ({ nodePort, protocol }, at, earlier) => [
      when(
        nodePort && earlier.some((one) => one.nodePort === nodePort && one.protocol === protocol),
        duplicate(`${at}.nodePort`, nodePort),
      ),
    ]),
    forEach('spec.ports', ports, ({ port, protocol }, at, earlier) => [
      when(
        earlier.some((one) => one.port === port && one.protocol === protocol),
        duplicate(at, { Name: '', Protocol: protocol, AppProtocol: null, Port: port, TargetPort: 0, NodePort: 0 }),
      ),
    ]),
  ].flat()
}
