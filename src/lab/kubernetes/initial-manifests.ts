import { CLUSTER_FILE, hasWorkload, isManifest } from '../../contract/cluster-files.ts'
import { getFileText } from '../../contract/files.ts'
import type { LabCluster } from '../../contract/lab.ts'
import { LIMITS } from '../../contract/limits.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import { createProblems, type Problems } from '../problems.ts'
import { readText } from '../read-text.ts'
import { lastPart } from './image-folders.ts'
import { kustomize } from './kustomize/build.ts'
import { isKustomization, findKustomizationFile } from './kustomize/kustomization.ts'
import { withOverlays } from './kustomize/overlays.ts'
import { manifestsAt } from './manifests.ts'

type Start = Pick<LabCluster, 'manifests' | 'kustomized' | 'maxPods'> & { compose?: string }

const MAX_PODS = /^max-pods *[:=] */

/** What a cluster starts with: manifests in the order in which they are applied, and perhaps a Compose file. */
export function findInitialManifests(files: LabFiles, problems: Problems): Start {
  const lines = (readText(files, CLUSTER_FILE, problems) ?? '').split('\n').map((text, i) => ({
    path: text.replace(/(^|\s)#.*/, '').trim(),
    line: i + 1,
  }))
  const named = lines.filter(({ path }) => path !== '')
  const compose = named.find(
    ({ path }) => /^(docker-)?compose.*\.ya?ml$/.test(lastPart(path)) && hasLabFile(files, path),
  )
  const limit = named.find(({ path }) => MAX_PODS.test(path))
  const places = named.filter((one) => one !== compose && one !== limit)
  for (const { path, line } of places)
    // A learner may have yet to write the first manifest.
    if (path !== 'k8s' && manifestsAt(files, path).length === 0)
      problems.add({ line }, '', `there are no manifests at ${path}`, 'Name a file, or a folder with YAML files in it.')
  const paths = places.length > 0 ? places.map(({ path }) => path) : foldersWithManifests(files)
  const found = paths.flatMap((path) => manifestsIn(files, path))
  return {
    ...unpacked(files, places.length > 0 ? found : withOverlays(files, found, problems)),
    ...(compose && { compose: compose.path }),
    ...(limit && { maxPods: maxPodsIn(limit, problems) }),
  }
}

function maxPodsIn({ path: text, line }: { path: string; line: number }, problems: Problems): number {
  const count = Number(text.replace(MAX_PODS, ''))
  if (Number.isInteger(count) && count >= 1 && count <= LIMITS.pods) return count
  problems.add({ line }, '', `max-pods must be a number from 1 to ${LIMITS.pods}`, 'Write, for example, `max-pods: 8`.')
  return LIMITS.pods
}

/**
 * The top and k8s/, if something runs there. Otherwise all folders with manifests, if possible without charts, overlays
 * and the copies for other environments. As in k8s/, what lies below a folder in which something runs is for later.
 */
function foldersWithManifests(files: LabFiles): string[] {
  const paths = Object.keys(files).sort()
  const runs = (folder: string): boolean =>
    paths.some((path) => getParentFolder(path) === folder && hasWorkload(path, files[path]))
  if (runs('k8s') || runs('')) return ['', 'k8s']
  const charts = findHelmTemplateFolders(files)
  const all = [...new Set(paths.filter((path) => isManifest(path, files[path])).map(getParentFolder))]
  const plain = all.filter(
    (folder) => !/(^|\/)(overlays|\.github)(\/|$)/.test(folder) && !charts.some((chart) => folder.startsWith(chart)),
  )
  const hasFirstStage = plain.some((folder) => FIRST_STAGE.test(folder) && runs(folder))
  const running = plain.filter(runs)
  const isLater = (folder: string): boolean =>
    (hasFirstStage && LATER_STAGE.test(folder)) || running.some((outer) => folder.startsWith(`${outer}/`))
  return running.length > 0 ? plain.filter((folder) => !isLater(folder)) : all
}

/** The folders with the templates of Helm charts. */
export const findHelmTemplateFolders = (files: LabFiles): string[] =>
  Object.keys(files)
    .filter((path) => lastPart(path) === 'Chart.yaml')
    .map((path) => resolvePath(getParentFolder(path), 'templates')!)

const FIRST_STAGE = /(^|\/)(dev|development|local|base)(\/|$)/
const LATER_STAGE = /(^|\/)(prod|production|staging|stage|qa|test|uat)(\/|$)/

function manifestsIn(files: LabFiles, path: string): string[] {
  const found = manifestsAt(files, path)
  const kustomization = findKustomizationFile(files, resolvePath('', path) ?? path)
  if (kustomization !== undefined) return [kustomization]
  // Other YAML and JSON files lie at the top of a project, and beside a program. Those of Skaffold look like manifests.
  const isDedicated = hasLabFile(files, path) || /(^|\/)(k8s|kubernetes|manifests)\/?$/.test(path)
  const isForTool = (file: string): boolean => /^kind: *Config\b/m.test(getFileText(files, file) ?? '')
  return isDedicated ? found : found.filter((file) => isManifest(file, files[file]) && !isForTool(file))
}

/** A kustomization that only lists files stands for them, so that each can be applied by itself. */
function unpacked(files: LabFiles, paths: string[]): Pick<Start, 'manifests' | 'kustomized'> {
  const kustomized: Record<string, string[]> = {}
  const manifests = paths.flatMap((path) => {
    if (!isKustomization(path)) return [path]
    const problems = createProblems(path)
    const { sources, isPlain } = kustomize(files, path, problems)
    if (isPlain && problems.list.length === 0) return [...sources].filter((source) => !isKustomization(source))
    kustomized[getParentFolder(path) || '.'] = [...sources]
    return [path]
  })
  return { manifests: [...new Set(manifests)], ...(Object.keys(kustomized).length > 0 && { kustomized }) }
}
