import type { Kind } from '../../contract/kubernetes.ts'
import { METADATA, POD_SPEC, POD_TEMPLATE } from './schema-pod.ts'
import { ASSIGNED, each, list, map, noEffect, refused, struct, type Shape, type Struct } from './schema-builders.ts'

/** Every field of the kinds that a lab runs. Source: kubernetes/kubernetes, staging/src/k8s.io/api/GROUP/VERSION/types.go */

const TOP: Record<string, Shape> = { ...each('apiVersion kind', 'string'), metadata: METADATA }
const withSpec = (kind: Kind, spec: Record<string, Shape>): Struct =>
  struct(kind, { ...TOP, spec: struct(`${kind}Spec`, spec), status: ASSIGNED })

const SELECTOR = struct('LabelSelector', {
  matchLabels: map('string'),
  matchExpressions: list(
    struct('LabelSelectorRequirement', { ...each('key operator', 'string'), values: list('string') }),
  ),
})

const REPLICAS = { ...each('replicas minReadySeconds', 'int32'), selector: SELECTOR, template: POD_TEMPLATE }

const DEPLOYMENT = withSpec('Deployment', {
  ...REPLICAS,
  strategy: struct('DeploymentStrategy', {
    type: 'string',
    rollingUpdate: struct('RollingUpdateDeployment', each('maxSurge maxUnavailable', 'intOrString')),
  }),
  ...each('revisionHistoryLimit progressDeadlineSeconds', 'int32'),
  paused: 'bool',
})

const STATEFUL_SET = withSpec('StatefulSet', {
  ...REPLICAS,
  serviceName: 'string',
  revisionHistoryLimit: 'int32',
  volumeClaimTemplates: list(struct('PersistentVolumeClaim', { ...TOP, spec: 'any', status: ASSIGNED })),
  podManagementPolicy: 'string',
  updateStrategy: struct('StatefulSetUpdateStrategy', {
    type: 'string',
    rollingUpdate: struct('RollingUpdateStatefulSetStrategy', {
      partition: 'int32',
      maxUnavailable: noEffect('intOrString'),
    }),
  }),
  ...each('persistentVolumeClaimRetentionPolicy ordinals', noEffect('any')),
})

const JOB = withSpec('Job', {
  template: POD_TEMPLATE,
  selector: SELECTOR,
  ...each('completions parallelism backoffLimit ttlSecondsAfterFinished', 'int32'),
  activeDeadlineSeconds: 'int64',
  manualSelector: refused('Remove it and `selector`: the Job then finds its pods by itself.', false),
  suspend: refused('Remove it, and apply the Job when it should run.', false),
  completionMode: refused('Remove it: the pods of a Job are all alike in a lab.', 'NonIndexed'),
  ...each(
    'podFailurePolicy successPolicy backoffLimitPerIndex maxFailedIndexes',
    refused('Remove it, and limit the retries with `backoffLimit`.'),
  ),
  podReplacementPolicy: noEffect('string', 'TerminatingOrFailed'),
  managedBy: refused('Remove it.'),
})

const CRON_JOB = withSpec('CronJob', {
  ...each('schedule timeZone concurrencyPolicy', 'string'),
  suspend: 'bool',
  startingDeadlineSeconds: 'int64',
  ...each('successfulJobsHistoryLimit failedJobsHistoryLimit', 'int32'),
  jobTemplate: struct('JobTemplateSpec', { metadata: POD_TEMPLATE.fields['metadata']!, spec: JOB.fields['spec']! }),
})

const SERVICE = withSpec('Service', {
  ...each('type clusterIP', 'string'),
  selector: map('string'),
  ports: list(
    struct('ServicePort', {
      ...each('name protocol', 'string'),
      ...each('port nodePort', 'int32'),
      targetPort: 'intOrString',
      appProtocol: noEffect('string'),
    }),
  ),
  externalName: refused('A lab has no hosts outside it. Run the server in a Deployment, and select its pods.'),
  sessionAffinity: refused('Remove it: each connection goes to a random pod.', 'None'),
  publishNotReadyAddresses: refused('Remove it: a Service of a lab has only ready pods.', false),
  ...each('externalTrafficPolicy internalTrafficPolicy', noEffect('string', 'Cluster')),
  ipFamilyPolicy: noEffect('string', 'SingleStack'),
  ...each('loadBalancerIP loadBalancerClass trafficDistribution', noEffect('string')),
  ...each('clusterIPs externalIPs ipFamilies loadBalancerSourceRanges', noEffect(list('string'))),
  allocateLoadBalancerNodePorts: noEffect('bool', true),
  healthCheckNodePort: noEffect('int32'),
  sessionAffinityConfig: noEffect('any'),
})

const BACKEND = struct('IngressBackend', {
  service: struct('IngressServiceBackend', {
    name: 'string',
    port: struct('ServiceBackendPort', { name: 'string', number: 'int32' }),
  }),
  resource: refused('Name a `service`.'),
})

const INGRESS = withSpec('Ingress', {
  ingressClassName: 'string',
  defaultBackend: BACKEND,
  tls: noEffect('any'),
  rules: list(
    struct('IngressRule', {
      host: 'string',
      http: struct('HTTPIngressRuleValue', {
        paths: list(struct('HTTPIngressPath', { ...each('path pathType', 'string'), backend: BACKEND })),
      }),
    }),
  ),
})

const SCALING: Record<string, Shape> = {
  scaleTargetRef: struct('CrossVersionObjectReference', each('apiVersion kind name', 'string')),
  ...each('minReplicas maxReplicas', 'int32'),
}

const SCALING_RULES = struct('HPAScalingRules', {
  stabilizationWindowSeconds: 'int32',
  selectPolicy: 'string',
  policies: list(struct('HPAScalingPolicy', { type: 'string', ...each('value periodSeconds', 'int32') })),
  tolerance: noEffect('quantity'),
})

export const ONLY_CPU = 'A lab scales by CPU use: write `type: Resource` with `resource: {name: cpu, target: ...}`.'

const AUTOSCALER = withSpec('HorizontalPodAutoscaler', {
  ...SCALING,
  metrics: list(
    struct('MetricSpec', {
      type: 'string',
      resource: struct('ResourceMetricSource', {
        name: 'string',
        target: struct('MetricTarget', {
          type: 'string',
          averageUtilization: 'int32',
          ...each('averageValue value', 'quantity'),
        }),
      }),
      ...each('object pods containerResource external', refused(ONLY_CPU)),
    }),
  ),
  behavior: struct('HorizontalPodAutoscalerBehavior', each('scaleUp scaleDown', SCALING_RULES)),
})

/** By kind and API version. The first version is the one that a cluster stores. */
export const SCHEMAS: Record<Kind, Record<string, Struct>> = {
  Pod: { v1: withSpec('Pod', POD_SPEC.fields) },
  ReplicaSet: { 'apps/v1': withSpec('ReplicaSet', REPLICAS) },
  Deployment: { 'apps/v1': DEPLOYMENT },
  StatefulSet: { 'apps/v1': STATEFUL_SET },
  Job: { 'batch/v1': JOB },
  CronJob: { 'batch/v1': CRON_JOB },
  Service: { v1: SERVICE },
  Ingress: { 'networking.k8s.io/v1': INGRESS },
  ConfigMap: {
    v1: struct('ConfigMap', {
      ...TOP,
      data: map('string'),
      immutable: 'bool',
      binaryData: refused('Put text into `data`, or bytes into a Secret.'),
    }),
  },
  Secret: {
    v1: struct('Secret', { ...TOP, type: 'string', data: map('bytes'), stringData: map('string'), immutable: 'bool' }),
  },
  HorizontalPodAutoscaler: {
    'autoscaling/v2': AUTOSCALER,
    'autoscaling/v1': withSpec('HorizontalPodAutoscaler', { ...SCALING, targetCPUUtilizationPercentage: 'int32' }),
  },
}
