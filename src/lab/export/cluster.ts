import { stringify } from 'yaml'
import { isManifest } from '../../contract/cluster-files.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import type { KubeObject } from '../../contract/kubernetes.ts'
import { hasProgram, type LabService } from '../../contract/lab.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { findBuildContext, findFolderDockerfile, lastPart, nameAndTag } from '../kubernetes/image-folders.ts'
import { isKustomization } from '../kubernetes/kustomize/kustomization.ts'
import { manifestsAt, readManifests } from '../kubernetes/manifests.ts'
import { listPodContainers } from '../kubernetes/pods.ts'
import { INGRESS_IMAGE } from '../nginx/image.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import { formatCodeList } from '../problems.ts'
import { builtName, buildVolumeClaims, serviceToKubeObjects } from './cluster-additions.ts'
import { generateImageFiles } from './dockerfile.ts'
import type { ExportInput } from './export-input.ts'

const ADDITIONS = 'faultline/additions.yaml'

/** What a lab with a cluster needs on a real one: missing Dockerfiles and manifests, and the commands in `readme`. */
export function clusterFiles(
  exported: ExportInput,
  pins: ReadonlyMap<string, string>,
  readme: string,
): Record<string, string> {
  const { files, lab } = exported
  const { manifests, images, kustomized = {} } = lab.cluster!
  const objectsIn = (paths: string[], kustomizes = true): KubeObject[] => {
    const { objects, omitted } = readManifests(files, paths, kustomizes)
    return [...objects.map(({ object }) => object), ...omitted]
  }
  const objects = objectsIn(manifests)
  const beside = lab.services.filter(({ workload, image }) => workload === undefined && image !== INGRESS_IMAGE)
  const everyManifest = Object.keys(files).filter((path) => isManifest(path, files[path]))
  const containers = [...objectsIn(everyManifest, false), ...objectsIn(manifests.filter(isKustomization))]
    .flatMap(listPodContainers)
    .map(({ container }) => container)
  const own = containers.flatMap((container) => {
    const context = findBuildContext(files, images, container.image)
    return context === undefined ? [] : [{ ...container, context }]
  })
  // `kubectl set image` may bring in a version that no manifest names.
  const versions = own.flatMap(({ image }) => {
    const start = `${nameAndTag(image).name}-`
    return images
      .filter(({ context }) => lastPart(context).startsWith(start) && !own.some((one) => one.context === context))
      .map(
        ({ context }) =>
          [`${image.replace(/(:[^/@]*)?(@.*)?$/, '')}:${lastPart(context).slice(start.length)}`, context] as const,
      )
  })
  const builds = new Map([
    ...own.map(({ image, context }) => [image, context] as const),
    ...versions,
    ...beside.filter(hasProgram).map((service) => [builtName(service), service.context] as const),
  ])
  const dockerfiles = [...new Set(builds.values())]
    .filter((context) => findFolderDockerfile(files, context) === undefined)
    .map((context) =>
      generateImageFiles(
        context,
        lab.services.filter((service) => hasProgram(service) && service.context === context),
        files,
        pins,
      ),
    )
  const declaresClaims = [...manifests, ...Object.values(kustomized).flat()].some((path) =>
    /\bPersistentVolumeClaim\b|volumeClaimTemplates/.test(getFileText(files, path) ?? ''),
  )
  const additions = [...beside.flatMap(serviceToKubeObjects), ...(declaresClaims ? [] : buildVolumeClaims(objects))]
  const applied = [
    ...(additions.length > 0 ? [ADDITIONS] : []),
    ...shortened(
      files,
      manifests.filter((path) => !isKustomization(path)),
    ),
  ]
  const pulled = [
    ...new Set(own.filter(({ imagePullPolicy }) => imagePullPolicy === 'Always').map(({ image }) => image)),
  ]
  return {
    ...(Object.assign({}, ...dockerfiles) as Record<string, string>),
    ...(additions.length > 0 && {
      [ADDITIONS]: additions
        .map((one) => stringify(one, { version: '1.1', aliasDuplicateObjects: false }))
        .join('---\n'),
    }),
    [readme]: readmeOf(exported, { builds, applied, pulled, objects, beside }),
  }
}

/** Names a folder in place of its files, if all of them are applied. */
function shortened(files: Files, manifests: readonly string[]): string[] {
  const isWhole = (folder: string): boolean => manifestsAt(files, folder).every((path) => manifests.includes(path))
  return [...new Set(manifests.map((path) => (isWhole(getParentFolder(path)) ? getParentFolder(path) || '.' : path)))]
}

interface Plan {
  /** The folder of each image. */
  builds: ReadonlyMap<string, string>
  applied: string[]
  /** Built images that a real cluster would pull from a registry all the same. */
  pulled: string[]
  objects: KubeObject[]
  beside: LabService[]
}

const block = (lines: string[]): string => ['```sh', ...lines, '```'].join('\n')

/** The arguments of `docker build` that say what to build. */
function sourceOf(files: Files, context: string): string {
  const dockerfile = findFolderDockerfile(files, context) ?? ''
  return `${dockerfile.includes('/') ? `--file ${shellQuote(resolvePath(context, dockerfile)!)} ` : ''}${shellQuote(context || '.')}`
}

function readmeOf(
  { title, files, lab, checks, faults, hasWorld }: ExportInput,
  { builds, applied, pulled, objects, beside }: Plan,
): string {
  const inNamespace = ({ metadata: { namespace = 'default' } }: KubeObject): string =>
    namespace === 'default' ? '' : ` -n ${shellQuote(namespace)}`
  const namespaces = new Set(
    objects.map(({ metadata }) => metadata.namespace ?? 'default').filter((name) => name !== 'default'),
  )
  const forwards = objects.flatMap((object) => {
    const port = object.kind === 'Service' ? object.spec.ports[0]?.port : undefined
    if (port === undefined) return []
    return `kubectl port-forward${inNamespace(object)} service/${object.metadata.name} ${port < 1024 ? 8000 + port : port}:${port}`
  })
  const mounting = beside.filter(({ volumes, written }) => volumes ?? written).map(({ name }) => name)
  const sections = [
    `# ${title}`,
    `This project runs on a Kubernetes cluster. For one on your own machine, you need Docker, kubectl and
[kind](https://kind.sigs.k8s.io/).`,
    block([
      'kind create cluster',
      ...[...builds].map(([image, context]) => `docker build --tag ${shellQuote(image)} ${sourceOf(files, context)}`),
      ...(builds.size > 0 ? [`kind load docker-image ${[...builds.keys()].map(shellQuote).join(' ')}`] : []),
      ...[...namespaces].map((name) => `kubectl create namespace ${shellQuote(name)} --save-config`),
      ...(applied.length > 0 ? [`kubectl apply ${applied.map((path) => `-f ${shellQuote(path)}`).join(' ')}`] : []),
      ...Object.keys(lab.cluster!.kustomized ?? {}).map((folder) => `kubectl apply -k ${shellQuote(folder)}`),
      'kubectl get pods --all-namespaces --watch',
    ]),
    pulled.length > 0 &&
      `Kubernetes would try to download ${formatCodeList(pulled)} from a registry, although you have built and loaded it. Before you
apply the manifests, write \`imagePullPolicy: IfNotPresent\` in each container that uses it.`,
    beside.length > 0 &&
      `In the simulated lab, ${formatCodeList(beside.map(({ name }) => name))} ran beside the cluster.
Here, \`${ADDITIONS}\` has a Deployment for each. They start in no particular order${mounting.length > 0 ? `, and the volumes of ${formatCodeList(mounting)} are not mounted` : ''}.`,
    forwards.length > 0 &&
      `To reach a Service on localhost, run its line below. It connects you to a single pod, so it shows no load balancing, and
it ends when a rollout replaces that pod.\n\n${block(forwards)}`,
    hasWorld && 'The simulated outside world is not included: requests to internet hosts go to the real internet.',
    Object.keys(checks).length + faults.length > 0 &&
      'Checks and injected faults work only in the simulated lab, which `faultline open .` starts.',
  ]
  return `${sections.filter(Boolean).join('\n\n')}\n`
}
