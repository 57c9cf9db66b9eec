import type { PodVolume } from '../../../contract/kubernetes.ts'
import type { Volume } from '../../../contract/lab.ts'
import { get } from '../store.ts'
import { readConfigData, MissingConfiguration, orMissing } from './configuration.ts'
import { randomDuration, getCurrentContainer, type PodContext } from './worker.ts'

/** [KU8] A pod's volumes. Source: kubernetes/pkg/volume/configmap and secret. */

/** The kubelet looks at each pod once a minute, plus up to half of that. A lab always takes the long end. */
const REFRESH = [60, 90] as const

type Content = Record<string, Uint8Array>

const nameOf = ({ pod }: PodContext, { name, persistentVolumeClaim: claim }: PodVolume): string =>
  claim ? `claim:${claim.claimName}` : `pod:${pod.metadata.name}/${name}`

/** The files of a ConfigMap or a Secret; null for any other volume. */
function filesOf({ c }: PodContext, { name, configMap, secret }: PodVolume): Content | null {
  const source = configMap ?? (secret && { ...secret, name: secret.secretName })
  if (!source) return null
  const failed = (why: string): Error =>
    new MissingConfiguration(`MountVolume.SetUp failed for volume "${name}" : ${why}`)
  const found = orMissing(() => readConfigData(c, configMap ? 'ConfigMap' : 'Secret', source))
  if ('missing' in found) throw failed(found.missing)
  const content = found.value ?? new Map<string, Uint8Array>()
  const items = source.items ?? [...content.keys()].map((key) => ({ key, path: key }))
  const lacking = items.find(({ key }) => !content.has(key))
  if (lacking && !source.optional)
    throw failed(`${configMap ? 'configmap references' : 'references'} non-existent key: ${lacking.key}`)
  return Object.fromEntries(items.flatMap(({ key, path }) => (content.has(key) ? [[path, content.get(key)!]] : [])))
}

function write(r: PodContext, name: string, files: Content): void {
  if (!r.worker.volumes.includes(name)) r.worker.volumes.push(name)
  r.c.host.writeVolume(name, files)
}

/** Brings the volumes up to date, and returns the container's mounts. One with a subPath is a copy, which stays. */
export function mountVolumes(r: PodContext): Volume[] {
  const volumes = (r.pod.spec.volumes ?? []).map((volume) => ({ volume, files: filesOf(r, volume) }))
  for (const { volume, files } of volumes) if (files) write(r, nameOf(r, volume), files)
  Object.assign(r.worker, { projected: sourcesOf(r), refreshAt: null })
  return (getCurrentContainer(r).volumeMounts ?? []).flatMap(({ name, mountPath, subPath, readOnly = false }) => {
    const { volume, files } = volumes.find((one) => one.volume.name === name) ?? {}
    if (!volume) return []
    const target = mountPath.replace(/(.)\/+$/, '$1')
    const own = subPath ? `${nameOf(r, volume)}/${subPath}` : nameOf(r, volume)
    if (!files) {
      if (!volume.persistentVolumeClaim && !r.worker.volumes.includes(own)) r.worker.volumes.push(own)
      return [{ name: own, target, readOnly: readOnly || volume.persistentVolumeClaim?.readOnly === true }]
    }
    const file = subPath && Object.hasOwn(files, subPath) ? files[subPath] : undefined
    if (subPath) write(r, own, file ? { '': file } : below(files, subPath))
    return [{ name: own, target, readOnly: true, ...(file ? { file: true } : {}) }]
  })
}

const below = (files: Content, folder: string): Content =>
  Object.fromEntries(
    Object.entries(files).flatMap(([path, bytes]) =>
      path.startsWith(`${folder}/`) ? [[path.slice(folder.length + 1), bytes]] : [],
    ),
  )

const sourcesOf = ({ c, pod }: PodContext): string =>
  JSON.stringify(
    (pod.spec.volumes ?? []).map(({ configMap, secret }) =>
      configMap ? get(c, 'ConfigMap', configMap.name)?.data : secret && get(c, 'Secret', secret.secretName)?.data,
    ),
  )

/** Passes a changed ConfigMap or Secret on to a running container, after a while. */
export function refreshVolumes(r: PodContext): void {
  const { c, pod, worker } = r
  if (!pod.spec.volumes || worker.projected === sourcesOf(r)) {
    worker.refreshAt = null
    return
  }
  worker.refreshAt ??= c.host.now + randomDuration(c, 'volumes', ...REFRESH)
  if (worker.refreshAt > c.host.now) return
  for (const volume of pod.spec.volumes) {
    // If its source has been deleted, a volume keeps its files.
    const files = orMissing(() => filesOf(r, volume))
    if ('value' in files && files.value) write(r, nameOf(r, volume), files.value)
  }
  Object.assign(worker, { projected: sourcesOf(r), refreshAt: null })
}
