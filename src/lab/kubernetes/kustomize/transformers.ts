import { isRecord } from '../../../lib/is-record.ts'
import type { Kustomization } from './kustomization.ts'
import {
  editResource,
  recordOrEmpty,
  getResourceKind,
  mapsAt,
  getResourceName,
  listResourceNames,
  stringOrEmpty,
  type Fields,
  type Resource,
} from './resource.ts'

/** The fields that change all resources alike. Source: kubernetes-sigs/kustomize, api/internal/konfig/builtinpluginconsts */

const WITHOUT_NAMESPACE = `Namespace Node PersistentVolume StorageClass ClusterRole ClusterRoleBinding IngressClass
  CustomResourceDefinition PriorityClass RuntimeClass APIService MutatingWebhookConfiguration
  ValidatingWebhookConfiguration`.split(/\s+/)
const KEEP_THEIR_NAME = ['Namespace', 'CustomResourceDefinition', 'APIService']

/** `namespace`, `namePrefix` and `nameSuffix`. */
export function setNames(k: Kustomization, resources: Resource[]): void {
  const { namespace, namePrefix = '', nameSuffix = '' } = k.settings
  for (const resource of resources) {
    const kind = getResourceKind(resource)
    const set = (field: string, fields: Fields): void =>
      editResource(
        resource,
        () => k.placeOf(field),
        (value) => void Object.assign(recordOrEmpty(value['metadata']), fields),
      )
    if (namespace && kind === 'Namespace') set('namespace', { name: namespace })
    if (namespace && !WITHOUT_NAMESPACE.includes(kind)) set('namespace', { namespace })
    if (namePrefix + nameSuffix === '' || KEEP_THEIR_NAME.includes(kind)) continue
    set(namePrefix ? 'namePrefix' : 'nameSuffix', { name: namePrefix + getResourceName(resource) + nameSuffix })
    resource.affixes.push(`${namePrefix}/${nameSuffix}`)
  }
}

const REPLICATED = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet']

function templatesOf(kind: string): string[] {
  if (kind === 'CronJob') return ['spec.jobTemplate', 'spec.jobTemplate.spec.template']
  return kind === 'Job' || REPLICATED.includes(kind) ? ['spec.template'] : []
}

/** Selectors that get the labels only if they exist. */
const OTHER_SELECTORS: Record<string, string[]> = {
  Job: ['spec.selector'],
  CronJob: ['spec.jobTemplate.spec.selector'],
  PodDisruptionBudget: ['spec.selector'],
  NetworkPolicy: ['spec.podSelector', 'spec.ingress.from.podSelector', 'spec.egress.to.podSelector'],
}
const OF_SCHEDULING = [
  'topologySpreadConstraints',
  ...['affinity.podAffinity', 'affinity.podAntiAffinity'].flatMap((rule) => [
    `${rule}.requiredDuringSchedulingIgnoredDuringExecution`,
    `${rule}.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm`,
  ]),
].map((path) => `spec.template.spec.${path}.labelSelector`)

function selectorsIn(value: Fields): Fields[] {
  const kind = getResourceKind({ value })
  if (kind === 'Service') return mapsAt(value, 'spec.selector', true)
  const others = kind === 'Deployment' || kind === 'StatefulSet' ? OF_SCHEDULING : []
  if (Object.hasOwn(OTHER_SELECTORS, kind))
    return OTHER_SELECTORS[kind]!.flatMap((at) => mapsAt(value, `${at}.matchLabels`))
  return [
    ...(REPLICATED.includes(kind) ? mapsAt(value, 'spec.selector.matchLabels', true) : []),
    ...others.flatMap((path) => mapsAt(value, `${path}.matchLabels`)),
  ]
}

/** `labels`, `commonLabels` and `commonAnnotations`. */
export function setLabels(k: Kustomization, resources: Resource[]): void {
  const { labels = [], commonLabels, commonAnnotations } = k.settings
  const set = (field: string, pairs: Fields | undefined, maps: (value: Fields) => Fields[]): void => {
    if (!pairs || Object.keys(pairs).length === 0) return
    for (const resource of resources)
      editResource(
        resource,
        () => k.placeOf(field),
        (value) => maps(value).forEach((map) => Object.assign(map, pairs)),
      )
  }
  const tagsIn = (value: Fields, tags: string, inTemplates: boolean): Fields[] =>
    [
      value,
      ...(inTemplates ? templatesOf(getResourceKind({ value })) : []).flatMap((path) => mapsAt(value, path, true)),
      ...(inTemplates && tags === 'labels' ? mapsAt(value, 'spec.volumeClaimTemplates') : []),
    ].flatMap((owner) => mapsAt(owner, `metadata.${tags}`, true))
  const all = [...labels, { pairs: commonLabels, includeSelectors: true, includeTemplates: true }]
  for (const [i, { pairs, includeSelectors = false, includeTemplates = false }] of all.entries())
    set(i < labels.length ? `labels[${i}]` : 'commonLabels', pairs, (value) => [
      ...tagsIn(value, 'labels', includeSelectors || includeTemplates),
      ...(includeSelectors ? selectorsIn(value) : []),
    ])
  set('commonAnnotations', commonAnnotations, (value) => tagsIn(value, 'annotations', true))
}

export function setReplicas(k: Kustomization, resources: Resource[]): void {
  for (const [i, { name = '', count = 0 }] of (k.settings.replicas ?? []).entries()) {
    const field = `replicas[${i}]`
    const found = resources.filter(
      (one) =>
        REPLICATED.includes(getResourceKind(one)) &&
        getResourceKind(one) !== 'DaemonSet' &&
        listResourceNames(one).includes(name),
    )
    if (found.length === 0)
      k.refuse(field, `nothing with replicas is called \`${name}\``, 'Name a Deployment or a StatefulSet.')
    for (const resource of found)
      editResource(
        resource,
        () => k.placeOf(field),
        (value) => mapsAt(value, 'spec', true).forEach((spec) => (spec['replicas'] = count)),
      )
  }
}

/** Kustomize looks for containers at any depth, so that it finds those of custom resources too. */
const containersIn = (value: unknown): Fields[] =>
  Array.isArray(value) || isRecord(value)
    ? Object.entries(value).flatMap(([key, one]) =>
        key === 'containers' || key === 'initContainers' ? mapsAt(one, '') : containersIn(one),
      )
    : []

export function setImages(k: Kustomization, resources: Resource[]): void {
  for (const [i, { name, newName, newTag, digest }] of (k.settings.images ?? []).entries()) {
    const field = `images[${i}]`
    const nameIn = ({ image }: Fields): string => stringOrEmpty(image).replace(/(:[^/:@]*)?(@.*)?$/, '')
    const using = (value: Fields): Fields[] =>
      containersIn(value).filter((one) => nameIn(one) === name || one['image'] === name)
    const version = `${newTag ? `:${newTag}` : ''}${digest ? `@${digest}` : ''}`
    const found = resources.filter(({ value }) => using(value).length > 0)
    if (found.length === 0)
      k.problems.notes.add(
        `${k.file}:${k.placeOf(field).line}: no container has the image ${name}, so this has no effect`,
      )
    for (const resource of found)
      editResource(
        resource,
        () => k.placeOf(field),
        (value) => {
          for (const one of using(value))
            one['image'] = (newName || nameIn(one)) + (version || stringOrEmpty(one['image']).slice(nameIn(one).length))
        },
      )
  }
}
