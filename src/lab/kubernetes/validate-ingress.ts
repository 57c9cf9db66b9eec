import type { Ingress, IngressBackend } from '../../contract/kubernetes.ts'
import { forEach, invalid, oneOf, required, when, type FieldError } from './field-errors.ts'
import { validateFormat, portName, validateRequiredName, serviceName, subdomain, validatePort } from './name-formats.ts'

/** Source: ValidateIngressSpec in kubernetes/kubernetes, pkg/apis/networking/validation/validation.go */
export function validateIngress({ spec: { defaultBackend, rules = [] } }: Ingress): FieldError[] {
  return [
    when(
      rules.length === 0 && !defaultBackend,
      required('spec', 'either `defaultBackend` or `rules` must be specified'),
    ),
    defaultBackend ? validateBackend('spec.defaultBackend', defaultBackend) : [],
    forEach('spec.rules', rules, ({ host, http }, rule) => [
      host ? validateFormat(`${rule}.host`, host.replace(/^\*\./, ''), subdomain) : [],
      when(http && !http.paths?.length, required(`${rule}.http.paths`)),
      forEach(`${rule}.http.paths`, http?.paths, ({ path = '', pathType, backend }, at) => [
        pathType === undefined
          ? required(`${at}.pathType`, 'pathType must be specified')
          : oneOf(`${at}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']),
        when(
          !path.startsWith('/') && (path !== '' || pathType === 'Exact' || pathType === 'Prefix'),
          invalid(`${at}.path`, path, 'must be an absolute path'),
        ),
        validateBackend(`${at}.backend`, backend),
      ]),
    ]),
  ].flat()
}

function validateBackend(field: string, backend: Partial<IngressBackend> | undefined): FieldError[] {
  if (!backend?.service) return invalid(field, '', 'resource or service backend is required')
  const { name, port } = backend.service
  return [
    validateRequiredName(`${field}.service.name`, name, serviceName),
    when(port?.name && port.number, invalid(field, '', 'cannot set both port name & port number')),
    port?.name
      ? validateFormat(`${field}.service.port.name`, port.name, portName)
      : port?.number
        ? validatePort(`${field}.service.port.number`, port.number)
        : required(field, 'port name or number is required'),
  ].flat()
}
