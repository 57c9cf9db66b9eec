import {
  getResourceKind,
  mapsAt,
  getResourceMetadata,
  getResourceName,
  listResourceNames,
  getResourceNamespace,
  stringOrEmpty,
} from './resource.ts'
import type { Fields, Resource } from './resource.ts'

/** Makes references follow the objects that have been renamed. Source: Kustomize's builtinpluginconsts/namereference.go */

/** The kind that a field refers to, or `*` if a field `kind` beside it says so, and the field's path. */
type Reference = [kind: string, path: string]

const IN_POD: Reference[] = [
  ...['containers', 'initContainers'].flatMap((list): Reference[] => [
    ['ConfigMap', `${list}.env.valueFrom.configMapKeyRef.name`],
    ['ConfigMap', `${list}.envFrom.configMapRef.name`],
    ['Secret', `${list}.env.valueFrom.secretKeyRef.name`],
    ['Secret', `${list}.envFrom.secretRef.name`],
  ]),
  ['ConfigMap', 'volumes.configMap.name'],
  ['ConfigMap', 'volumes.projected.sources.configMap.name'],
  ['Secret', 'volumes.secret.secretName'],
  ['Secret', 'volumes.projected.sources.secret.name'],
  ['Secret', 'imagePullSecrets.name'],
  ['PersistentVolumeClaim', 'volumes.persistentVolumeClaim.claimName'],
  ['ServiceAccount', 'serviceAccountName'],
  ['PriorityClass', 'priorityClassName'],
]
const inPodAt = (spec: string): Reference[] => IN_POD.map(([kind, path]) => [kind, `${spec}.${path}`])
const IN_TEMPLATE = inPodAt('spec.template.spec')
const IN_BINDING: Reference[] = [
  ['*', 'roleRef.name'],
  ['*', 'subjects.name'],
]

const REFERENCES = new Map<string, Reference[]>(
  Object.entries({
    Pod: inPodAt('spec'),
    Deployment: IN_TEMPLATE,
    ReplicaSet: IN_TEMPLATE,
    DaemonSet: IN_TEMPLATE,
    Job: IN_TEMPLATE,
    CronJob: inPodAt('spec.jobTemplate.spec.template.spec'),
    StatefulSet: [
      ...IN_TEMPLATE,
      ['Service', 'spec.serviceName'],
      ['StorageClass', 'spec.volumeClaimTemplates.spec.storageClassName'],
    ],
    HorizontalPodAutoscaler: [['*', 'spec.scaleTargetRef.name']],
    Ingress: [
      ['Service', 'spec.rules.http.paths.backend.service.name'],
      ['Service', 'spec.defaultBackend.service.name'],
      ['Secret', 'spec.tls.secretName'],
    ],
    PersistentVolumeClaim: [
      ['PersistentVolume', 'spec.volumeName'],
      ['StorageClass', 'spec.storageClassName'],
    ],
    PersistentVolume: [['StorageClass', 'spec.storageClassName']],
    ServiceAccount: [['Secret', 'imagePullSecrets.name']],
    RoleBinding: IN_BINDING,
    ClusterRoleBinding: IN_BINDING,
  }),
)

export function updateReferences(resources: Resource[]): void {
  for (const referrer of resources)
    for (const [kind, path] of REFERENCES.get(getResourceKind(referrer)) ?? []) {
      const [, parent = '', key = ''] = /^(.*)\.(\w+)$/.exec(path)!
      // A new name is no reason to blame another line, so the versions before it get it too.
      const versions = [referrer.value, ...referrer.changes.map(({ before }) => before)]
      for (const holder of mapsAt(versions, parent)) {
        const found = referent(referrer, kind === '*' ? stringOrEmpty(holder['kind']) : kind, holder[key], resources)
        if (found) follow(holder, key, found)
      }
    }
}

function follow(holder: Fields, key: string, found: Resource): void {
  holder[key] = getResourceName(found)
  const { namespace } = getResourceMetadata(found)
  if (holder['kind'] === 'ServiceAccount' && namespace !== undefined) holder['namespace'] = namespace
}

/** If a base is included twice, its objects have a namesake. Each then refers to the one that was renamed with it. */
function referent(referrer: Resource, kind: string, name: unknown, resources: Resource[]): Resource | undefined {
  const isGlobal = (one: Resource): boolean => /^(Cluster|PersistentVolume$|\w+Class$)/.test(getResourceKind(one))
  const found = resources.filter(
    (one) =>
      getResourceKind(one) === kind &&
      listResourceNames(one).includes(stringOrEmpty(name)) &&
      (isGlobal(one) || isGlobal(referrer) || getResourceNamespace(one) === getResourceNamespace(referrer)),
  )
  return found.length > 1 ? found.find(({ affixes }) => affixes.join() === referrer.affixes.join()) : found[0]
}
