import type { Container, KubeObject } from '../../contract/kubernetes.ts'
import type { LabService } from '../../contract/lab.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { imageProblem } from '../images/supported.ts'
import { resolvePath } from '../paths.ts'
import { findClosestName, createProblems, type Problems } from '../problems.ts'
import {
  readBaseImage,
  findFolderDockerfile,
  folderOfImage,
  imageFolders,
  lastPart,
  nameAndTag,
} from './image-folders.ts'
import { commandProblem, pullProblem, readContainer, readImage } from './images.ts'
import type { ReadObject } from './manifests.ts'
import { listPodContainers } from './pods.ts'

/** Turns the first manifests into the images and the services of a lab. */

/** Every folder in Python that a manifest names or that has a Dockerfile, since a later rollout may use it. */
export function readWorkloadImages(files: LabFiles, objects: readonly ReadObject[], problems: Problems): LabService[] {
  const uses = objects.flatMap((read) => listPodContainers(read.object).map((one) => ({ ...one, read })))
  const named = uses.flatMap(({ container }) => folderOfImage(files, container.image) ?? [])
  const isPython = (folder: string): boolean => /python|\buv\b/.test(readBaseImage(files, folder))
  const isVersion = (folder: string): boolean => named.some((other) => folder.startsWith(`${other}-`))
  const folders = imageFolders(files).filter(
    (folder) => named.includes(folder) || isVersion(folder) || isPython(folder),
  )
  const images = folders.filter((folder) => folder !== '').map((folder) => readImage(files, folder))
  const free = folders.filter((folder) => !named.includes(folder) && !isVersion(folder))
  // A CronJob often has a tool's image, which would spoil the guess for the project's own.
  const onlyCronJobs = uses.every(({ read }) => read.object.kind === 'CronJob')
  const unknown = uses.filter(
    ({ container, read }) =>
      (read.object.kind !== 'CronJob' || onlyCronJobs) &&
      pullProblem(files, [], container) &&
      !imageProblem(container.image)?.isOther,
  )
  const isOnly = new Set(unknown.map(({ container }) => nameAndTag(container.image).name)).size === 1
  for (const { container, field, read } of unknown) {
    const { name } = nameAndTag(container.image)
    // An image without a registry's prefix may be a misspelt folder, which no guess should hide.
    const hasPrefix = container.image.includes('/')
    const likely = free.length === 1 ? free[0] : free.find((one) => one === '')
    const folder =
      free.find((one) => hasPrefix && [container.name, read.object.metadata.name].includes(lastPart(one))) ??
      (isOnly && (hasPrefix || !free.some((one) => one !== '' && resembles(name, one))) ? likely : undefined)
    if (folder === undefined || images.some(({ image }) => image === name)) continue
    images.push(readImage(files, folder, name))
    const dockerfile = resolvePath(folder, findFolderDockerfile(files, folder) ?? '')
    problems.notes.add(
      `${read.file}:${read.lineOf(`${field}.image`)}: there is no folder ${name}/, so the image ${container.image} is built from ${dockerfile}`,
    )
  }
  return images
}

const resembles = (name: string, folder: string): boolean => findClosestName(name, [lastPart(folder)]) != null

const ACCOUNT_FILES = '/var/run/secrets/kubernetes.io'

/** The service that stands for an object's pods; null if it has none. Reports what keeps its containers from starting. */
export function readWorkloadService(
  files: LabFiles,
  images: readonly LabService[],
  { object, file, lineOf }: ReadObject,
  all: readonly KubeObject[],
  problems: Problems,
): LabService | null {
  const services = listPodContainers(object).map(({ field, container }) => {
    const own = createProblems(file)
    const line = lineOf(`${field}.image`)
    const environment = environmentOf(container, all)
    const service = readContainer(files, images, object.metadata.name, container, environment, own, line)
    const fatal = pullProblem(files, images, container) ?? commandProblem(files, service)
    if (fatal) problems.within(file).add({ line }, `services.${object.metadata.name}.image`, fatal.message, fatal.help)
    // A volume's files arrive only when the pod starts.
    const isMounted = container.volumeMounts?.some(({ mountPath }) => service.command.join(' ').includes(mountPath))
    for (const one of own.list)
      if (one.file !== file || !(fatal || isMounted)) problems.within(one.file).add(one, one.key, one.message, one.help)
    if (!isMounted) for (const note of own.notes) problems.notes.add(note)
    if (service.command.some((word) => word.includes(ACCOUNT_FILES)))
      problems.notes.add(
        `${file}:${lineOf(`${field}.command`)}: a pod of a lab has no ${ACCOUNT_FILES}. Reach a Service by its name alone`,
      )
    return service
  })
  const main = services.at(-1)
  if (!main) return null
  const workload = KINDS.find((kind) => kind === object.kind) ?? 'Deployment'
  return { ...main, replicas: 0, workload, ...(isDormant(object) ? { dormant: true } : {}) }
}

const isDormant = (object: KubeObject): boolean =>
  (object.kind === 'Deployment' && object.spec.replicas === 0) ||
  (object.kind === 'Job' && object.spec.completions === 0)

const KINDS = ['StatefulSet', 'Job', 'CronJob', 'Pod'] as const

/** Like `readWorkloadService`, but a CronJob that cannot run gets a note, and the rest of the lab runs. */
export function readCronJobService(
  ...[files, images, read, all, problems]: Parameters<typeof readWorkloadService>
): LabService | null {
  const own = createProblems(read.file)
  const service = readWorkloadService(files, images, read, all, own)
  const [first] = own.list
  for (const note of own.notes) problems.notes.add(note)
  if (!first) return service
  problems.notes.add(
    `${first.file}:${first.line}: the Jobs of \`${read.object.metadata.name}\` cannot run: ${first.message}. ${first.help.replace(/\.$/, '')}`,
  )
  return null
}

/** The variables that the first manifests give a container, without those that only a running pod has. */
function environmentOf({ env = [], envFrom = [] }: Container, all: readonly KubeObject[]): Record<string, string> {
  const dataOf = (kind: 'ConfigMap' | 'Secret', name: string | undefined): Record<string, string> => {
    const source = all.find((one) => one.kind === kind && one.metadata.name === name)
    if (source?.kind === 'ConfigMap') return source.data ?? {}
    const entries = Object.entries(source?.kind === 'Secret' ? (source.data ?? {}) : {})
    const decoded = (text: string) => new TextDecoder().decode(Uint8Array.from(atob(text), (one) => one.charCodeAt(0)))
    return Object.fromEntries(entries.map(([key, text]) => [key, decoded(text)]))
  }
  const shared = envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) =>
    Object.entries({ ...dataOf('ConfigMap', configMapRef?.name), ...dataOf('Secret', secretRef?.name) }).map(
      ([key, value]) => [prefix + key, value],
    ),
  )
  const own = env.map(({ name, value = '', valueFrom }) => {
    const reference = valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef
    const data = dataOf(valueFrom?.secretKeyRef ? 'Secret' : 'ConfigMap', reference?.name)
    return [name, valueFrom ? Object.entries(data).find(([key]) => key === reference?.key)?.[1] : value]
  })
  return Object.fromEntries([...shared, ...own].filter(([, value]) => value !== undefined))
}
