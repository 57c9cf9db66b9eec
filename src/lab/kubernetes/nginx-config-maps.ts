import type { KubeObject } from '../../contract/kubernetes.ts'
import type { LabService } from '../../contract/lab.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readNginx } from '../nginx/service.ts'
import type { Problems } from '../problems.ts'
import type { ReadObject } from './manifests.ts'
import { getPodTemplate } from './pods.ts'

/** Reads the configuration that ConfigMaps give to pods of nginx, for notes at their lines in the manifests. */
export function noteNginxPods(
  files: LabFiles,
  objects: readonly ReadObject[],
  workloads: readonly LabService[],
  problems: Problems,
): void {
  for (const { object, file, line } of objects) {
    const service = workloads.find(({ name, broker }) => broker === 'nginx' && name === object.metadata.name)
    const mounted = service && mountedTexts(object, objects)
    if (!mounted?.length) continue
    const at = { line, from: { file, base: '' } }
    const given = { ...service!.written, ...Object.fromEntries(mounted.map(({ path, text }) => [path, text])) }
    readNginx(
      { key: `services.${service!.name}`, ...at, value: { kind: 'scalar', ...at, value: null }, problems },
      { command: service!.command, volumes: service!.volumes ?? [], given, files },
      service!.environment,
      service!.cwd ?? '/',
      new Map(mounted.map(({ path, place }) => [path, place])),
    )
  }
}

function mountedTexts(object: KubeObject, objects: readonly ReadObject[]) {
  const { containers = [], volumes = [] } = getPodTemplate(object)?.spec ?? {}
  return (containers[0]?.volumeMounts ?? []).flatMap(({ name, mountPath, subPath }) => {
    const source = volumes.find((one) => one.name === name)?.configMap
    const read = objects.find((one) => one.object.kind === 'ConfigMap' && one.object.metadata.name === source?.name)
    if (read?.object.kind !== 'ConfigMap') return []
    return Object.entries(read.object.data ?? {}).flatMap(([key, text]) => {
      const inside = source?.items ? source.items.find((item) => item.key === key)?.path : key
      if (inside === undefined || (subPath && subPath !== inside)) return []
      const path = subPath ? mountPath : `${mountPath.replace(/\/$/, '')}/${inside}`
      return [{ path, text, place: { file: read.file, line: read.lineOf(`data.${key}`) } }]
    })
  })
}
