import {
  parseQuantity,
  type Container,
  type ContainerProbe,
  type EnvVar,
  type LifecycleHandler,
  type PodSpec,
  type PodTemplate,
  type PodVolume,
} from '../../contract/kubernetes.ts'
import {
  duplicate,
  forbidden,
  forEach,
  invalid,
  nonNegative,
  notFound,
  oneOf,
  required,
  when,
  withHelp,
  type FieldError,
} from './field-errors.ts'
import {
  configKey,
  dnsLabel,
  validateFormat,
  headerName,
  portName,
  validateRequiredName,
  subdomain,
  validateAnnotations,
  validateLabels,
  validatePort,
  variableName,
} from './name-formats.ts'

/** In the order and the words of kubernetes/kubernetes, pkg/apis/core/validation/validation.go. */

export const PROTOCOLS = ['SCTP', 'TCP', 'UDP']
const PROBES = ['livenessProbe', 'readinessProbe', 'startupProbe'] as const

export const validateTemplate = (field: string, { metadata, spec }: PodTemplate): FieldError[] => [
  ...validateLabels(`${field}.labels`, metadata?.labels),
  ...validateAnnotations(`${field}.annotations`, metadata?.annotations),
  ...validatePodSpec(`${field}.spec`, spec),
]

export function validatePodSpec(field: string, pod: PodSpec): FieldError[] {
  const named = (name: string, containers: Container[]): boolean => containers.some((one) => one.name === name)
  const volumes = (pod.volumes ?? []).filter((one) => validateVolume(one, '', []).flat().length === 0)
  return [
    forEach(`${field}.volumes`, pod.volumes, validateVolume),
    when(pod.containers.length === 0, required(`${field}.containers`)),
    forEach(`${field}.containers`, pod.containers, (container, at, earlier) => [
      validateContainer(at, container, volumes),
      when(named(container.name, earlier), duplicate(`${at}.name`, container.name)),
      validateHook(`${at}.lifecycle.preStop`, container.lifecycle?.preStop, pod.terminationGracePeriodSeconds),
      ...PROBES.map((probe) => validateProbe(`${at}.${probe}`, container[probe], probe !== 'readinessProbe')),
    ]),
    forEach(`${field}.initContainers`, pod.initContainers, (container, at, earlier) => [
      validateContainer(at, container, volumes),
      when(named(container.name, [...pod.containers, ...earlier]), duplicate(`${at}.name`, container.name)),
      ...(['lifecycle', ...PROBES] as const).map((name) =>
        when(
          container[name] && !('restartPolicy' in container),
          forbidden(`${at}.${name}`, 'may not be set for init containers without restartPolicy=Always'),
        ),
      ),
    ]),
    oneOf(`${field}.restartPolicy`, pod.restartPolicy, ['Always', 'OnFailure', 'Never']),
  ].flat()
}

const validateContainer = (field: string, container: Container, volumes: PodVolume[]): FieldError[] =>
  [
    validateRequiredName(`${field}.name`, container.name, dnsLabel),
    when(container.image === '', required(`${field}.image`)),
    forEach(`${field}.ports`, container.ports, ({ name, containerPort, protocol }, at, earlier) => [
      name ? validateFormat(`${at}.name`, name, portName) : [],
      when(name && earlier.some((one) => one.name === name), duplicate(`${at}.name`, name)),
      containerPort === 0 ? required(`${at}.containerPort`) : validatePort(`${at}.containerPort`, containerPort),
      oneOf(`${at}.protocol`, protocol, PROTOCOLS),
    ]),
    forEach(`${field}.env`, container.env, (variable, at) => [
      validateRequiredName(`${at}.name`, variable.name, variableName),
      validateValueFrom(`${at}.valueFrom`, variable),
    ]),
    forEach(`${field}.envFrom`, container.envFrom, ({ prefix, configMapRef, secretRef }, at) => [
      validateFormat(`${at}.prefix`, prefix, variableName),
      configMapRef ? validateRequiredName(`${at}.configMapRef.name`, configMapRef.name, subdomain) : [],
      secretRef ? validateRequiredName(`${at}.secretRef.name`, secretRef.name, subdomain) : [],
      when(
        !configMapRef && !secretRef,
        invalid(`${field}.envFrom`, '', 'must specify one of: `configMapRef` or `secretRef`'),
      ),
      when(configMapRef && secretRef, invalid(`${field}.envFrom`, '', ONE_SOURCE)),
    ]),
    forEach(`${field}.volumeMounts`, container.volumeMounts, ({ name, mountPath, subPath }, at, earlier) => [
      when(name === '', required(`${at}.name`)),
      when(
        !volumes.some((volume) => volume.name === name),
        withHelp("Name one of the pod's `volumes`.", notFound(`${at}.name`, name)),
      ),
      when(mountPath === '', required(`${at}.mountPath`)),
      when(
        earlier.some((one) => one.mountPath === mountPath),
        invalid(`${at}.mountPath`, mountPath, 'must be unique'),
      ),
      validateRelativePath(`${field}.volumeMounts.subPath`, subPath ?? ''),
    ]),
    oneOf(`${field}.imagePullPolicy`, container.imagePullPolicy, ['Always', 'IfNotPresent', 'Never']),
    validateResources(`${field}.resources`, container.resources ?? {}),
  ].flat()

const ONE_SOURCE = 'may not have more than one field specified at a time'
const POD_FIELDS =
  'metadata.name metadata.namespace metadata.uid spec.nodeName spec.serviceAccountName status.hostIP status.hostIPs status.podIP status.podIPs'.split(
    ' ',
  )

function validateValueFrom(field: string, { value, valueFrom }: EnvVar): FieldError[] {
  if (!valueFrom) return []
  const sources = Object.keys(valueFrom).length
  return [
    valueFrom.fieldRef ? validateFieldPath(`${field}.fieldRef.fieldPath`, valueFrom.fieldRef.fieldPath) : [],
    valueFrom.resourceFieldRef ? validateAmount(`${field}.resourceFieldRef`, valueFrom.resourceFieldRef) : [],
    ...(['configMapKeyRef', 'secretKeyRef'] as const).map((source) => {
      const reference = valueFrom[source]
      if (!reference) return []
      return [
        ...validateFormat(`${field}.${source}.name`, reference.name, subdomain),
        ...validateRequiredName(`${field}.${source}.key`, reference.key, configKey),
      ]
    }),
    sources === 0
      ? invalid(field, '', 'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`')
      : value
        ? invalid(field, '', 'may not be specified when `value` is not empty')
        : when(sources > 1, invalid(field, '', ONE_SOURCE)),
  ].flat()
}

const AMOUNTS = ['limits', 'requests'].flatMap((list) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${list}.${name}`),
)
const DIVISORS: Record<string, string> = {
  cpu: '1m and 1',
  memory: '1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei',
}

function validateAmount(field: string, { resource, divisor }: { resource: string; divisor: string }): FieldError[] {
  if (resource === '') return required(`${field}.resource`)
  if (!AMOUNTS.includes(resource)) return oneOf(`${field}.resource`, resource, AMOUNTS)
  const name = resource.split('.')[1]!
  const allowed = DIVISORS[name]
  return when(
    allowed && divisor !== '0' && !allowed.split(/, | and /).includes(divisor),
    invalid(`${field}.divisor`, resource, `only divisor's values ${allowed} are supported with the ${name} resource`),
  )
}

function validateFieldPath(field: string, path: string): FieldError[] {
  if (path === '') return required(field)
  if (POD_FIELDS.includes(path) || /^metadata\.(labels|annotations)\['.+'\]$/.test(path)) return []
  return /^(metadata\.(labels|annotations)|spec\.(restartPolicy|schedulerName)|status\.phase)$/.test(path)
    ? oneOf(field, path, POD_FIELDS)
    : invalid(field, path, `error converting fieldPath: field label not supported: ${path}`)
}

function validateResources(
  field: string,
  { limits = {}, requests = {} }: NonNullable<Container['resources']>,
): FieldError[] {
  const validateAmount = (at: string, name: string, amount: string): FieldError[] => [
    ...when(
      !/^(cpu|memory|ephemeral-storage|hugepages-.*)$|\//.test(name),
      withHelp('Write `cpu` or `memory`.', [
        ...when(name !== 'storage', invalid(at, name, 'must be a standard resource type or fully qualified')),
        ...invalid(at, name, 'must be a standard resource for containers'),
      ]),
    ),
    ...when(parseQuantity(amount)! < 0, invalid(at, amount, 'must be greater than or equal to 0')),
  ]
  return [
    ...Object.entries(limits).flatMap(([name, amount]) => validateAmount(`${field}.limits[${name}]`, name, amount)),
    ...Object.entries(requests).flatMap(([name, amount]) => [
      ...validateAmount(`${field}.requests[${name}]`, name, amount),
      ...when(
        Object.hasOwn(limits, name) && parseQuantity(amount)! > parseQuantity(limits[name]!)!,
        invalid(`${field}.requests`, amount, `must be less than or equal to ${name} limit of ${limits[name]}`),
      ),
    ]),
  ]
}

type Handler = LifecycleHandler & Pick<ContainerProbe, 'tcpSocket' | 'grpc'>

function validateHandler(field: string, handler: Handler): FieldError[] {
  const [first, ...others] = (['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'] as const).filter((one) => handler[one])
  const { exec, httpGet, tcpSocket, grpc } = handler
  return [
    when(!first, withHelp('Add `httpGet` or `exec`.', required(field, 'must specify a handler type'))),
    when(exec && !exec.command?.length, required(`${field}.exec.command`)),
    first === 'httpGet'
      ? [
          ...validatePort(`${field}.httpGet.port`, httpGet!.port),
          ...oneOf(`${field}.httpGet.scheme`, httpGet!.scheme, ['HTTP', 'HTTPS']),
          ...(httpGet!.httpHeaders ?? []).flatMap(({ name }) =>
            validateFormat(`${field}.httpGet.httpHeaders`, name, headerName),
          ),
        ]
      : [],
    first === 'tcpSocket' ? validatePort(`${field}.tcpSocket.port`, tcpSocket!.port) : [],
    first === 'grpc' ? validatePort(`${field}.grpc.port`, grpc!.port) : [],
    ...others.map((other) => forbidden(`${field}.${other}`, 'may not specify more than 1 handler type')),
  ].flat()
}

function validateHook(field: string, hook: LifecycleHandler | undefined, grace: number): FieldError[] {
  if (!hook) return []
  const seconds = hook.sleep?.seconds ?? 0
  const detail = `must be non-negative and less than terminationGracePeriodSeconds (${grace})`
  return [
    ...validateHandler(field, hook),
    ...when(hook.sleep && (seconds < 0 || seconds > grace), invalid(`${field}.sleep`, seconds, detail)),
  ]
}

function validateProbe(field: string, probe: ContainerProbe | undefined, succeedsOnce: boolean): FieldError[] {
  if (!probe) return []
  return [
    validateHandler(field, probe),
    ...(
      ['initialDelaySeconds', 'timeoutSeconds', 'periodSeconds', 'successThreshold', 'failureThreshold'] as const
    ).map((name) => nonNegative(`${field}.${name}`, probe[name])),
    when(
      succeedsOnce && probe.successThreshold !== 1,
      invalid(`${field}.successThreshold`, probe.successThreshold, 'must be 1'),
    ),
  ].flat()
}

const validateRelativePath = (field: string, path: string): FieldError[] => [
  ...when(path.startsWith('/'), invalid(field, path, 'must be a relative path')),
  ...when(path.split('/').includes('..'), invalid(field, path, "must not contain '..'")),
]

function validateVolume(volume: PodVolume, field: string, earlier: PodVolume[]): FieldError[][] {
  const { name, secret, configMap, persistentVolumeClaim: claim } = volume
  const [, ...others] = (['emptyDir', 'secret', 'persistentVolumeClaim', 'configMap'] as const).filter(
    (one) => volume[one],
  )
  return [
    when(secret && !secret.secretName, required(`${field}.secret.secretName`)),
    when(claim && !claim.claimName, required(`${field}.persistentVolumeClaim.claimName`)),
    when(configMap && !configMap.name, required(`${field}.configMap.name`)),
    ...(['secret', 'configMap'] as const).map((source) =>
      forEach(`${field}.${source}.items`, volume[source]?.items, ({ key, path }, at) => [
        when(!key, required(`${at}.key`)),
        path ? validateRelativePath(`${at}.path`, path) : required(`${at}.path`),
      ]),
    ),
    ...others.map((other) => forbidden(`${field}.${other}`, 'may not specify more than 1 volume type')),
    validateRequiredName(`${field}.name`, name, dnsLabel),
    when(
      earlier.some((one) => one.name === name),
      duplicate(`${field}.name`, name),
    ),
  ]
}
