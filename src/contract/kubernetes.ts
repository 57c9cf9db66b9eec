/**
 * The Kubernetes objects that a lab supports, in the shape of the real API, after its defaults have been applied.
 * Times are RFC 3339 text, as there. Source: https://kubernetes.io/docs/reference/kubernetes-api/
 */
export type Labels = Record<string, string>
/** Such as 128Mi or 250m. */
export type Quantity = string
/** A number, or text: a percentage or the name of a port. */
export type IntOrString = number | string

export interface ObjectMeta {
  name: string
  namespace?: string
  labels?: Labels
  annotations?: Labels
  /** This field and those below are set by the API server. */
  uid?: string
  generation?: number
  creationTimestamp?: string
  deletionTimestamp?: string
  deletionGracePeriodSeconds?: number
  ownerReferences?: { apiVersion: string; kind: Kind; name: string; uid: string; controller: true }[]
}

export interface LabelSelector {
  matchLabels?: Labels
  matchExpressions?: { key: string; operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist'; values?: string[] }[]
}

export interface Condition {
  type: string
  status: 'True' | 'False' | 'Unknown'
  reason?: string
  message?: string
  lastUpdateTime?: string
  lastTransitionTime?: string
}

export interface HttpGetAction {
  path: string
  port: IntOrString
  scheme?: 'HTTP'
  httpHeaders?: { name: string; value: string }[]
}

export interface ContainerProbe {
  httpGet?: HttpGetAction
  tcpSocket?: { port: IntOrString }
  grpc?: { port: number; service?: string }
  exec?: { command: string[] }
  initialDelaySeconds?: number
  periodSeconds: number
  timeoutSeconds: number
  successThreshold: number
  failureThreshold: number
}

export interface LifecycleHandler {
  sleep?: { seconds: number }
  exec?: { command: string[] }
  httpGet?: HttpGetAction
}

interface Reference {
  name: string
  optional?: boolean
}

export interface EnvVar {
  name: string
  value?: string
  valueFrom?: {
    configMapKeyRef?: Reference & { key: string }
    secretKeyRef?: Reference & { key: string }
    /** metadata.name, metadata.namespace, metadata.uid, metadata.labels['KEY'], status.podIP or spec.nodeName. */
    fieldRef?: { apiVersion?: string; fieldPath: string }
    /** `resource` is limits.cpu, limits.memory, requests.cpu or requests.memory, of the container itself. */
    resourceFieldRef?: { containerName?: string; resource: string; divisor: Quantity }
  }
}

export interface Container {
  name: string
  image: string
  imagePullPolicy?: string
  command?: string[]
  args?: string[]
  workingDir?: string
  ports?: { name?: string; containerPort: number; protocol?: 'TCP' }[]
  env?: EnvVar[]
  envFrom?: { prefix?: string; configMapRef?: Reference; secretRef?: Reference }[]
  resources?: { limits?: Record<string, Quantity>; requests?: Record<string, Quantity> }
  volumeMounts?: { name: string; mountPath: string; subPath?: string; readOnly?: boolean }[]
  startupProbe?: ContainerProbe
  readinessProbe?: ContainerProbe
  livenessProbe?: ContainerProbe
  lifecycle?: { preStop?: LifecycleHandler }
}

export interface PodVolume {
  name: string
  configMap?: Reference & { items?: { key: string; path: string }[] }
  secret?: { secretName: string; optional?: boolean; items?: { key: string; path: string }[] }
  emptyDir?: object
  /** The claim's files outlive the pod. */
  persistentVolumeClaim?: { claimName: string; readOnly?: boolean }
}

export interface PodSpec {
  /** Exactly one: a lab has no sidecars. */
  containers: Container[]
  initContainers?: Container[]
  volumes?: PodVolume[]
  restartPolicy: 'Always' | 'OnFailure' | 'Never'
  terminationGracePeriodSeconds: number
  enableServiceLinks?: boolean
  /** A StatefulSet sets these two, which give a pod the name HOSTNAME.SUBDOMAIN. */
  hostname?: string
  subdomain?: string
}

export interface PodTemplate {
  metadata?: { labels?: Labels; annotations?: Labels }
  spec: PodSpec
}

export interface ContainerState {
  waiting?: { reason: string; message?: string }
  running?: { startedAt: string }
  terminated?: { exitCode: number; reason: string; startedAt: string; finishedAt: string }
}

export interface ContainerStatus {
  name: string
  image: string
  ready: boolean
  started: boolean
  restartCount: number
  state: ContainerState
  lastState: ContainerState
}

export interface Pod {
  apiVersion: 'v1'
  kind: 'Pod'
  metadata: ObjectMeta
  spec: PodSpec
  status?: {
    phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed'
    podIP?: string
    startTime?: string
    conditions?: Condition[]
    initContainerStatuses?: ContainerStatus[]
    containerStatuses?: ContainerStatus[]
  }
}

export interface ReplicaSet {
  apiVersion: 'apps/v1'
  kind: 'ReplicaSet'
  metadata: ObjectMeta
  spec: { replicas: number; minReadySeconds?: number; selector: LabelSelector; template: PodTemplate }
  status?: { replicas: number; readyReplicas?: number; availableReplicas?: number; observedGeneration?: number }
}

export interface Deployment {
  apiVersion: 'apps/v1'
  kind: 'Deployment'
  metadata: ObjectMeta
  spec: {
    replicas: number
    selector: LabelSelector
    template: PodTemplate
    strategy: {
      type: 'RollingUpdate' | 'Recreate'
      rollingUpdate?: { maxSurge: IntOrString; maxUnavailable: IntOrString }
    }
    minReadySeconds?: number
    revisionHistoryLimit: number
    progressDeadlineSeconds: number
    paused?: boolean
  }
  status?: {
    observedGeneration?: number
    replicas?: number
    updatedReplicas?: number
    readyReplicas?: number
    availableReplicas?: number
    unavailableReplicas?: number
    conditions?: Condition[]
  }
}

export interface StatefulSet {
  apiVersion: 'apps/v1'
  kind: 'StatefulSet'
  metadata: ObjectMeta
  spec: {
    replicas: number
    selector: LabelSelector
    template: PodTemplate
    serviceName?: string
    volumeClaimTemplates?: {
      metadata?: Partial<ObjectMeta>
      spec?: { storageClassName?: string; accessModes?: string[]; resources?: { requests?: Record<string, Quantity> } }
    }[]
    podManagementPolicy: 'OrderedReady' | 'Parallel'
    updateStrategy: { type: 'RollingUpdate' | 'OnDelete'; rollingUpdate?: { partition: number } }
    minReadySeconds?: number
    revisionHistoryLimit: number
  }
  status?: {
    observedGeneration?: number
    replicas: number
    readyReplicas?: number
    availableReplicas: number
    currentReplicas?: number
    updatedReplicas?: number
    currentRevision: string
    updateRevision: string
  }
}

export interface Job {
  apiVersion: 'batch/v1'
  kind: 'Job'
  metadata: ObjectMeta
  spec: {
    template: PodTemplate
    selector?: LabelSelector
    completions?: number
    parallelism: number
    backoffLimit: number
    activeDeadlineSeconds?: number
    ttlSecondsAfterFinished?: number
  }
  status?: {
    active?: number
    ready?: number
    succeeded?: number
    failed?: number
    startTime?: string
    completionTime?: string
    conditions?: Condition[]
  }
}

export interface CronJob {
  apiVersion: 'batch/v1'
  kind: 'CronJob'
  metadata: ObjectMeta
  spec: {
    schedule: string
    timeZone?: string
    concurrencyPolicy: 'Allow' | 'Forbid' | 'Replace'
    suspend: boolean
    startingDeadlineSeconds?: number
    successfulJobsHistoryLimit: number
    failedJobsHistoryLimit: number
    /** A Job gets its own defaults only when it is created. */
    jobTemplate: { metadata?: PodTemplate['metadata']; spec: Partial<Job['spec']> & { template: PodTemplate } }
  }
  status?: {
    active?: { apiVersion: string; kind: 'Job'; name: string; namespace: string; uid: string }[]
    lastScheduleTime?: string
    lastSuccessfulTime?: string
  }
}

export interface Service {
  apiVersion: 'v1'
  kind: 'Service'
  metadata: ObjectMeta
  spec: {
    type: 'ClusterIP' | 'NodePort' | 'LoadBalancer'
    selector?: Labels
    /** `None` for a headless Service. Otherwise the API server assigns it, as it does a `nodePort`. */
    clusterIP?: string
    ports: { name?: string; protocol: 'TCP'; port: number; targetPort: IntOrString; nodePort?: number }[]
  }
}

interface ConfigMap {
  apiVersion: 'v1'
  kind: 'ConfigMap'
  metadata: ObjectMeta
  data?: Record<string, string>
  immutable?: boolean
}

export interface Secret {
  apiVersion: 'v1'
  kind: 'Secret'
  metadata: ObjectMeta
  type: string
  /** In base64. The defaults merge `stringData` into it. */
  data?: Record<string, string>
  immutable?: boolean
}

export interface IngressBackend {
  service: { name: string; port: { name?: string; number?: number } }
}

export interface Ingress {
  apiVersion: 'networking.k8s.io/v1'
  kind: 'Ingress'
  metadata: ObjectMeta
  spec: {
    ingressClassName?: string
    defaultBackend?: IngressBackend
    rules?: { host?: string; http?: { paths?: { path?: string; pathType: string; backend: IngressBackend }[] } }[]
  }
}

export interface ScalingRules {
  stabilizationWindowSeconds?: number
  selectPolicy?: 'Max' | 'Min' | 'Disabled'
  policies?: { type: 'Pods' | 'Percent'; value: number; periodSeconds: number }[]
}

export interface MetricTarget {
  averageUtilization?: number
  averageValue?: Quantity
}

/** A manifest in autoscaling/v1 is converted to this version. The only metric is the pods' CPU use. */
export interface HorizontalPodAutoscaler {
  apiVersion: 'autoscaling/v2'
  kind: 'HorizontalPodAutoscaler'
  metadata: ObjectMeta
  spec: {
    scaleTargetRef: { apiVersion?: string; kind: 'Deployment'; name: string }
    minReplicas: number
    maxReplicas: number
    metrics: {
      type: 'Resource'
      resource: { name: 'cpu'; target: MetricTarget & { type: 'Utilization' | 'AverageValue' } }
    }[]
    behavior?: { scaleUp?: ScalingRules; scaleDown?: ScalingRules }
  }
  status?: {
    currentReplicas?: number
    desiredReplicas: number
    lastScaleTime?: string
    currentMetrics?: { type: 'Resource'; resource: { name: 'cpu'; current: MetricTarget } }[]
    conditions?: Condition[]
  }
}

export type KubeObject =
  | Pod
  | ReplicaSet
  | Deployment
  | StatefulSet
  | Job
  | CronJob
  | Service
  | Ingress
  | ConfigMap
  | Secret
  | HorizontalPodAutoscaler
export type Kind = KubeObject['kind']
export type ObjectOf<K extends Kind> = Extract<KubeObject, { kind: K }>

const SUFFIXES: Record<string, number> = {
  n: 1e-9,
  u: 1e-6,
  m: 1e-3,
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  E: 1e18,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
  Ei: 2 ** 60,
}

/** A quantity in its base unit, bytes or cores; null if the text is no quantity. */
export function parseQuantity(text: Quantity): number | null {
  const parts = /^([+-]?(?:\d+(?:\.\d*)?|\.\d+))(?:([eE][+-]?\d+)|([numkMGTPE]|[KMGTPE]i))?$/.exec(text)
  return parts && Number(parts[1]! + (parts[2] ?? '')) * SUFFIXES[parts[3] ?? '']!
}

export function matchesLabelSelector(
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
  labels: Labels = {},
): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const has = Object.hasOwn(labels, key)
      if (operator === 'Exists' || operator === 'DoesNotExist') return has === (operator === 'Exists')
      return (has && values.includes(labels[key]!)) === (operator === 'In')
    })
  )
}
