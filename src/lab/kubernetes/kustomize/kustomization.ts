import type { LabFiles } from '../../compose/compose-files.ts'
import { getParentFolder, resolvePath } from '../../paths.ts'
import type { Problems } from '../../problems.ts'
import { readText } from '../../read-text.ts'
import { decode } from '../decode.ts'
import { readDocuments, type Place } from '../documents.ts'
import { each, list, map, noEffect, refused, struct, type Shape } from '../schema-builders.ts'
import type { Fields } from './resource.ts'

/** Reads a kustomization.yaml. Source: https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/ */

type Pairs = Record<string, string>

interface GeneratorOptions {
  labels?: Pairs
  annotations?: Pairs
  disableNameSuffixHash?: boolean
  immutable?: boolean
}

export interface Generator {
  name?: string
  namespace?: string
  behavior?: string
  type?: string
  literals?: string[]
  files?: string[]
  envs?: string[]
  env?: string
  options?: GeneratorOptions
}

export type Target = Partial<
  Record<'group' | 'version' | 'kind' | 'name' | 'namespace' | 'labelSelector' | 'annotationSelector', string>
>

export interface Patch {
  path?: string
  patch?: string
  target?: Target
  options?: { allowNameChange?: boolean; allowKindChange?: boolean }
}

interface Settings {
  kind?: string
  resources?: string[]
  bases?: string[]
  components?: string[]
  namespace?: string
  namePrefix?: string
  nameSuffix?: string
  commonLabels?: Pairs
  commonAnnotations?: Pairs
  labels?: { pairs?: Pairs; includeSelectors?: boolean; includeTemplates?: boolean }[]
  images?: Partial<Record<'name' | 'newName' | 'newTag' | 'digest', string>>[]
  replicas?: { name?: string; count?: number }[]
  patches?: Patch[]
  patchesStrategicMerge?: string[]
  patchesJson6902?: Patch[]
  configMapGenerator?: Generator[]
  secretGenerator?: Generator[]
  generatorOptions?: GeneratorOptions
}

export interface Kustomization {
  file: string
  settings: Settings
  placeOf(field: string): Place
  refuse(field: string, message: string, help: string): void
  /** Reads a file that a field names. Returns null, and reports why, if it cannot. */
  read(field: string, name: string): { path: string; content: LabFiles[string] } | null
  problems: Problems
}

const NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

export const isKustomization = (path: string): boolean => NAMES.includes(path.slice(path.lastIndexOf('/') + 1))

export const findKustomizationFile = (files: LabFiles, folder: string): string | undefined =>
  NAMES.map((name) => resolvePath(folder, name)!).find((path) => Object.hasOwn(files, path))

const OPTIONS = struct('GeneratorOptions', {
  ...each('labels annotations', map('string')),
  ...each('disableNameSuffixHash immutable', 'bool'),
})
const GENERATOR: Record<string, Shape> = {
  ...each('name namespace behavior env', 'string'),
  ...each('literals files envs', list('string')),
  options: OPTIONS,
}
const PATCH = struct('Patch', {
  ...each('path patch', 'string'),
  target: struct('Selector', each('group version kind name namespace labelSelector annotationSelector', 'string')),
  options: struct('PatchArgs', each('allowNameChange allowKindChange', 'bool')),
})
/** The way out depends on the folder, so `readKustomization` gives it. */
const BEYOND = refused('')

const SCHEMA = struct('Kustomization', {
  ...each('apiVersion kind namespace namePrefix nameSuffix', 'string'),
  metadata: 'any',
  ...each('resources bases components patchesStrategicMerge', list('string')),
  ...each('commonLabels commonAnnotations', map('string')),
  labels: list(
    struct('Label', { pairs: map('string'), ...each('includeSelectors includeTemplates', 'bool'), fields: BEYOND }),
  ),
  images: list(struct('Image', { ...each('name newName newTag digest', 'string'), tagSuffix: BEYOND })),
  replicas: list(struct('Replica', { name: 'string', count: 'int64' })),
  ...each('patches patchesJson6902', list(PATCH)),
  configMapGenerator: list(struct('ConfigMapArgs', GENERATOR)),
  secretGenerator: list(struct('SecretArgs', { ...GENERATOR, type: 'string' })),
  generatorOptions: OPTIONS,
  ...each('sortOptions buildMetadata', noEffect('any')),
  ...each('replacements vars generators transformers validators configurations crds openapi imageTags', BEYOND),
  ...each('helmCharts helmGlobals helmChartInflationGenerator', BEYOND),
})

/** Returns null if it is too broken to be followed. Each file that is read goes into `sources`. */
export function readKustomization(
  files: LabFiles,
  file: string,
  problems: Problems,
  sources: Set<string>,
  beyond: string,
): Kustomization | null {
  const own = problems.within(file)
  const folder = getParentFolder(file)
  const known = problems.list.length
  sources.add(file)
  const [document] = readDocuments(readText(files, file, own) ?? '', own)
  if (!document) {
    if (problems.list.length === known) own.add({ line: 1 }, '', 'it is empty', 'List manifests under `resources`.')
    return null
  }
  const { lineOf } = document
  const refuse: Kustomization['refuse'] = (field, message, help) =>
    own.add({ line: lineOf(field) }, field, message, help)
  const { value, malformed, unsupported, withoutEffect } = decode(document.value, SCHEMA)
  for (const { field, message, help } of [...malformed, ...unsupported]) refuse(field, message, help || beyond)
  for (const key of withoutEffect) problems.notes.add(`${file}:${lineOf(key)}: \`${key}\` has no effect in a lab`)
  if (malformed.length > 0) return null
  const read: Kustomization['read'] = (field, name) => {
    const path = resolvePath(folder, name)
    if (path === null || !Object.hasOwn(files, path))
      refuse(field, `there is no file ${name}`, `Add it, or correct its path, which starts from ${folder || '.'}/.`)
    else if (folder !== '' && !path.startsWith(`${folder}/`))
      refuse(
        field,
        `${path} is not in or below ${folder}`,
        'Kustomize reads other folders only as bases. Move it here.',
      )
    else return (sources.add(path), { path, content: files[path]! })
    return null
  }
  const settings = JSON.parse(JSON.stringify(value), (_, one: unknown) => one ?? undefined) as Fields
  return { file, settings, placeOf: (field) => ({ file, line: lineOf(field) }), refuse, read, problems }
}
