import { ASSIGNED, each, list, map, noEffect, refused, struct, type Shape } from './schema-builders.ts'

/** Every field of a pod. Source: kubernetes/kubernetes, staging/src/k8s.io/api/core/v1/types.go */

export const METADATA = struct('ObjectMeta', {
  ...each('name namespace', 'string'),
  ...each('labels annotations', map('string')),
  generateName: refused('Write `name` instead, which `kubectl apply` needs.'),
  ...each('finalizers ownerReferences', refused('Remove it.')),
  ...each('uid resourceVersion generation selfLink managedFields', ASSIGNED),
  ...each('creationTimestamp deletionTimestamp deletionGracePeriodSeconds', ASSIGNED),
})

const OWN_HOST = refused('Remove it: the request then goes to the pod itself.')
const EXEC = struct('ExecAction', { command: list('string') })
const HTTP_GET = struct('HTTPGetAction', {
  ...each('path scheme', 'string'),
  port: 'intOrString',
  host: OWN_HOST,
  httpHeaders: list(struct('HTTPHeader', each('name value', 'string'))),
})

const PROBE = struct('Probe', {
  exec: EXEC,
  httpGet: HTTP_GET,
  tcpSocket: struct('TCPSocketAction', { port: 'intOrString', host: OWN_HOST }),
  grpc: struct('GRPCAction', { port: 'int32', service: 'string' }),
  ...each('initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold', 'int32'),
  terminationGracePeriodSeconds: noEffect('int64'),
})

const LIFECYCLE = struct('Lifecycle', {
  preStop: struct('LifecycleHandler', {
    exec: EXEC,
    httpGet: HTTP_GET,
    sleep: struct('SleepAction', { seconds: 'int64' }),
    tcpSocket: refused('Kubernetes does not run such a hook either. Use `sleep`, `exec` or `httpGet`.'),
  }),
  postStart: refused(
    "Do this work in an init container, or at the start of the container's command. The hook that runs before a container stops is `preStop`.",
  ),
  stopSignal: refused('Write STOPSIGNAL in the Dockerfile instead.'),
})

const REFERENCE = { name: 'string', optional: 'bool' } as const

const ENV_VAR = struct('EnvVar', {
  ...each('name value', 'string'),
  valueFrom: struct('EnvVarSource', {
    configMapKeyRef: struct('ConfigMapKeySelector', { ...REFERENCE, key: 'string' }),
    secretKeyRef: struct('SecretKeySelector', { ...REFERENCE, key: 'string' }),
    fieldRef: struct('ObjectFieldSelector', each('apiVersion fieldPath', 'string')),
    resourceFieldRef: struct('ResourceFieldSelector', {
      ...each('containerName resource', 'string'),
      divisor: 'quantity',
    }),
    fileKeyRef: refused('Write the `value` itself, or take it from a ConfigMap.'),
  }),
})

const SECURITY: Record<string, Shape> = {
  ...each('runAsUser runAsGroup', 'int64'),
  runAsNonRoot: 'bool',
  ...each('seLinuxOptions windowsOptions seccompProfile appArmorProfile', 'any'),
}

const CONTAINER = struct('Container', {
  ...each('name image imagePullPolicy workingDir', 'string'),
  ...each('command args', list('string')),
  ports: list(
    struct('ContainerPort', {
      ...each('name protocol', 'string'),
      containerPort: 'int32',
      hostPort: noEffect('int32'),
      hostIP: noEffect('string'),
    }),
  ),
  env: list(ENV_VAR),
  envFrom: list(
    struct('EnvFromSource', {
      prefix: 'string',
      configMapRef: struct('ConfigMapEnvSource', REFERENCE),
      secretRef: struct('SecretEnvSource', REFERENCE),
    }),
  ),
  resources: struct('ResourceRequirements', { ...each('limits requests', map('quantity')), claims: noEffect('any') }),
  volumeMounts: list(
    struct('VolumeMount', {
      ...each('name mountPath subPath', 'string'),
      readOnly: 'bool',
      subPathExpr: refused('Write `subPath` instead.'),
      ...each('mountPropagation recursiveReadOnly', noEffect('string')),
    }),
  ),
  ...each('startupProbe readinessProbe livenessProbe', PROBE),
  lifecycle: LIFECYCLE,
  ...each(
    'restartPolicy restartPolicyRules',
    refused("Remove it: a pod of a lab has no sidecars, and the pod's `restartPolicy` applies to all its containers."),
  ),
  volumeDevices: refused('Mount a volume with `volumeMounts` instead.'),
  securityContext: noEffect(
    struct('SecurityContext', {
      ...SECURITY,
      ...each('privileged readOnlyRootFilesystem allowPrivilegeEscalation', 'bool'),
      capabilities: struct('Capabilities', each('add drop', list('string'))),
      procMount: 'string',
    }),
  ),
  resizePolicy: noEffect('any'),
  terminationMessagePath: noEffect('string', '/dev/termination-log'),
  terminationMessagePolicy: noEffect('string', 'File'),
  ...each('stdin stdinOnce tty', noEffect('bool', false)),
})

const PROJECTION: Record<string, Shape> = {
  optional: 'bool',
  items: list(struct('KeyToPath', { ...each('key path', 'string'), mode: noEffect('int32') })),
  defaultMode: noEffect('int32', 0o644),
}

const VOLUME = struct('Volume', {
  name: 'string',
  configMap: struct('ConfigMapVolumeSource', { name: 'string', ...PROJECTION }),
  secret: struct('SecretVolumeSource', { secretName: 'string', ...PROJECTION }),
  emptyDir: struct('EmptyDirVolumeSource', { medium: noEffect('string'), sizeLimit: noEffect('quantity') }),
  persistentVolumeClaim: struct('PersistentVolumeClaimVolumeSource', { claimName: 'string', readOnly: 'bool' }),
  ...each(
    'hostPath projected downwardAPI ephemeral image csi nfs iscsi fc rbd cephfs cinder glusterfs gitRepo flexVolume flocker awsElasticBlockStore gcePersistentDisk azureDisk azureFile vsphereVolume quobyte photonPersistentDisk portworxVolume scaleIO storageos',
    refused('Use a volume of the type `configMap`, `secret`, `emptyDir` or `persistentVolumeClaim`.'),
  ),
})

export const POD_SPEC = struct('PodSpec', {
  ...each('containers initContainers', list(CONTAINER)),
  volumes: list(VOLUME),
  restartPolicy: 'string',
  terminationGracePeriodSeconds: 'int64',
  enableServiceLinks: 'bool',
  ephemeralContainers: refused('Remove it.'),
  hostNetwork: refused('Remove it, and reach the pod through a Service.', false),
  hostAliases: refused('Remove it, and use the names of Services.'),
  readinessGates: refused('Remove it, and use a `readinessProbe`.'),
  activeDeadlineSeconds: refused("For a Job, write it in the Job's own `spec`."),
  dnsPolicy: noEffect('string', 'ClusterFirst'),
  schedulerName: noEffect('string', 'default-scheduler'),
  ...each('serviceAccountName serviceAccount nodeName hostname hostnameOverride subdomain', noEffect('string')),
  ...each('priorityClassName runtimeClassName preemptionPolicy', noEffect('string')),
  ...each('automountServiceAccountToken hostPID hostIPC shareProcessNamespace', noEffect('bool', false)),
  ...each('setHostnameAsFQDN hostUsers', noEffect('bool')),
  priority: noEffect('int32', 0),
  nodeSelector: noEffect(map('string')),
  imagePullSecrets: noEffect(list(struct('LocalObjectReference', { name: 'string' }))),
  affinity: noEffect(struct('Affinity', each('nodeAffinity podAffinity podAntiAffinity', 'any'))),
  tolerations: noEffect(
    list(struct('Toleration', { ...each('key operator value effect', 'string'), tolerationSeconds: 'int64' })),
  ),
  securityContext: noEffect(
    struct('PodSecurityContext', {
      ...SECURITY,
      fsGroup: 'int64',
      supplementalGroups: list('int64'),
      ...each('supplementalGroupsPolicy fsGroupChangePolicy seLinuxChangePolicy', 'string'),
      sysctls: 'any',
    }),
  ),
  ...each('topologySpreadConstraints schedulingGates dnsConfig overhead os resourceClaims resources', noEffect('any')),
})

export const POD_TEMPLATE = struct('PodTemplateSpec', { metadata: METADATA, spec: POD_SPEC })
