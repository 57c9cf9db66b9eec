import { isRecord } from '../../../lib/is-record.ts'
import type { LabFiles } from '../../compose/compose-files.ts'
import { getParentFolder, resolvePath } from '../../paths.ts'
import type { Problems } from '../../problems.ts'
import { readText } from '../../read-text.ts'
import { expandListDocument, readDocuments, type ManifestDocument } from '../documents.ts'
import { appendHash, runGenerators } from './generators.ts'
import { findKustomizationFile, readKustomization, type Kustomization } from './kustomization.ts'
import { sortResources } from './order.ts'
import { applyPatches } from './patches.ts'
import { updateReferences } from './references.ts'
import {
  getResourceKind,
  getResourceName,
  getResourceNamespace,
  newResource,
  locateResourceField,
  type Resource,
} from './resource.ts'
import { setImages, setLabels, setNames, setReplicas } from './transformers.ts'

/** [KU12] What `kubectl kustomize` makes of a folder. Source: kubernetes-sigs/kustomize, api/internal/target */

export interface KustomizeOutput {
  documents: (ManifestDocument & { file: string })[]
  /** Every file that went into it. */
  sources: Set<string>
  /** The kustomizations that it reaches through `resources`, itself included, without components. */
  layers: Set<string>
  /** Whether all of those only list files. */
  isPlain: boolean
}

interface Build extends Omit<KustomizeOutput, 'documents'> {
  files: LabFiles
  problems: Problems
  /** The way out of what a lab's Kustomize lacks. */
  beyond: string
  visits: number
}

/** Bases that each include the next one twice would double the work with every level. */
const MAX_VISITS = 200
const LISTING = ['apiVersion', 'kind', 'metadata', 'resources', 'bases']

/** Never throws. The documents are incomplete if it has added problems. */
export function kustomize(files: LabFiles, file: string, problems: Problems): KustomizeOutput {
  const beyond = `Use \`patches\` instead. Or run the real \`kubectl kustomize ${getParentFolder(file) || '.'} > all.yaml\`, and write the line \`all.yaml\` in a file faultline.cluster.`
  const build: Build = { files, problems, beyond, sources: new Set(), layers: new Set(), isPlain: true, visits: 0 }
  const resources = accumulate(build, [file], null)
  resources.forEach(appendHash)
  updateReferences(resources)
  const documents = sortResources(resources).map((resource) => {
    const origin = resource.origin('')
    const placeOf = (field: string) => locateResourceField(resource, field)
    const lineOf = (field: string): number => {
      const place = placeOf(field)
      return (place.file === origin.file ? place : resource.origin(field)).line
    }
    return { value: resource.value, file: origin.file, lineOf, placeOf }
  })
  return { documents, sources: build.sources, layers: build.layers, isPlain: build.isPlain }
}

/** `open` ends with the kustomization to follow. A component works on the resources of its `parent`. */
function accumulate(build: Build, open: string[], parent: Resource[] | null): Resource[] {
  const k = readKustomization(build.files, open.at(-1)!, build.problems, build.sources, build.beyond)
  let resources = parent ?? []
  if (!k || Object.keys(k.settings).some((key) => !LISTING.includes(key))) build.isPlain = false
  if (!k) return resources
  const { settings } = k
  if (settings.kind !== 'Component') build.layers.add(k.file)
  for (const key of ['resources', 'bases'] as const)
    for (const [i, name] of (settings[key] ?? []).entries())
      for (const resource of resourcesAt(build, k, `${key}[${i}]`, name, open)) {
        const [kind, own] = [getResourceKind(resource), getResourceName(resource)]
        const isTwin = (one: Resource): boolean =>
          getResourceKind(one) === kind &&
          getResourceName(one) === own &&
          getResourceNamespace(one) === getResourceNamespace(resource)
        if (own === '' || !resources.some(isTwin)) resources.push(resource)
        else
          k.refuse(
            `${key}[${i}]`,
            `there is already a ${kind} \`${own}\``,
            'To change it, list the file under `patches`.',
          )
      }
  runGenerators(k, resources)
  for (const [i, name] of (settings.components ?? []).entries()) {
    const inner = innerAt(build, k, `components[${i}]`, name, open)
    if (inner !== null) resources = accumulate(build, [...open, inner], resources)
  }
  resources = applyPatches(k, 'patchesStrategicMerge', resources)
  resources = applyPatches(k, 'patches', resources)
  setNames(k, resources)
  setLabels(k, resources)
  resources = applyPatches(k, 'patchesJson6902', resources)
  setReplicas(k, resources)
  setImages(k, resources)
  return resources
}

function resourcesAt(build: Build, k: Kustomization, field: string, name: string, open: string[]): Resource[] {
  const file = resolvePath(getParentFolder(k.file), name)
  if (file === null || !Object.hasOwn(build.files, file)) {
    const inner = innerAt(build, k, field, name, open)
    return inner === null ? [] : accumulate(build, [...open, inner], null)
  }
  // The real Kustomize wants a flag for a file outside its folder, and projects that have one pass that flag.
  build.sources.add(file)
  const problems = build.problems.within(file)
  return readDocuments(readText(build.files, file, problems) ?? '', problems)
    .flatMap(expandListDocument)
    .flatMap(({ value, lineOf }) => {
      if (isRecord(value)) return newResource(value, (at) => ({ file, line: lineOf(at) }))
      problems.add({ line: lineOf('') }, '', 'this is no object', 'A manifest begins with `apiVersion` and `kind`.')
      return []
    })
}

const REMOTE = /^([a-z+]+:\/\/|git@|[\w-]+(\.[\w-]+)+\/)/

/** The kustomization of a folder that a field names; null if it cannot be followed. */
function innerAt(build: Build, k: Kustomization, field: string, name: string, open: string[]): string | null {
  const folder = resolvePath(getParentFolder(k.file), name)
  const inner = folder === null ? undefined : findKustomizationFile(build.files, folder)
  if (inner === undefined && REMOTE.test(name))
    k.refuse(field, `a lab does not download ${name}`, 'Copy its manifests into the project, or remove this line.')
  else if (inner === undefined)
    k.refuse(field, `there are no manifests at ${name}`, 'Name a file, or a folder that has a kustomization.yaml.')
  else if (open.includes(inner)) k.refuse(field, `${inner} includes itself`, 'Remove this line.')
  else if (++build.visits > MAX_VISITS)
    k.refuse(field, `more than ${MAX_VISITS} kustomizations are included`, 'Include each base only once.')
  else return inner
  return null
}
