import { matchesLabelSelector, type Labels } from '../../../contract/kubernetes.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { compile, patternProblem } from '../../../protocols/re2/regexp.ts'
import { createProblems } from '../../problems.ts'
import { readText } from '../../read-text.ts'
import { readDocuments, type Place } from '../documents.ts'
import { jsonPatch, PatchError } from '../json-patch.ts'
import { readSelector } from '../selector.ts'
import type { Kustomization, Patch, Target } from './kustomization.ts'
import {
  editResource,
  findMatchingField,
  recordOrEmpty,
  groupAndVersion,
  getResourceKind,
  getResourceMetadata,
  getResourceName,
  listResourceNames,
} from './resource.ts'
import { getResourceNamespace, type Fields, type Resource } from './resource.ts'
import { strategicMerge } from './strategic-merge.ts'

/** The three fields that hold patches. Source: kubernetes-sigs/kustomize, api/internal/builtins/PatchTransformer.go */

interface PatchDocument {
  value: unknown
  placeOf(field: string): Place
}

/** Returns the resources that no patch has deleted. */
export function applyPatches(
  k: Kustomization,
  key: 'patches' | 'patchesStrategicMerge' | 'patchesJson6902',
  resources: Resource[],
): Resource[] {
  const kept = new Set(resources)
  for (const [i, entry] of (k.settings[key] ?? []).entries()) {
    const field = `${key}[${i}]`
    const patch: Patch = typeof entry !== 'string' ? entry : /\n|: /.test(entry) ? { patch: entry } : { path: entry }
    const targets = patch.target && selected(k, `${field}.target`, patch.target, [...kept])
    for (const document of documentsOf(k, field, patch)) {
      const { value } = document
      if (isRecord(value))
        for (const resource of targets ?? named(k, document, [...kept])) {
          if (!merge(resource, value, document, patch)) kept.delete(resource)
        }
      else if (targets) for (const resource of targets) operate(k, resource, document)
      else k.refuse(field, 'a JSON patch needs a target', 'Add, for example, `target: {kind: Deployment, name: api}`.')
    }
  }
  return [...kept]
}

function complain(k: Kustomization, { file, line }: Place, message: string, help: string): void {
  k.problems.within(file).add({ line }, '', message, help)
}

function documentsOf(k: Kustomization, field: string, { path, patch }: Patch): PatchDocument[] {
  if (!path === !patch) {
    k.refuse(field, 'a patch needs either `path` or `patch`', 'Name its file with `path`, or write it under `patch`.')
    return []
  }
  const source = path ? k.read(field, path) : { path: k.file, content: patch! }
  if (!source) return []
  const file = source.path
  // The text of an inline patch begins on the line after its key, unless it is all on that line.
  const before = patch ? k.placeOf(`${field}.patch`).line - Number(!patch.includes('\n') && !/^[-\w]/.test(patch)) : 0
  const own = createProblems(file)
  const documents = readDocuments(readText({ [file]: source.content }, file, own) ?? '', own)
  for (const { line, message, help } of own.list) complain(k, { file, line: before + line }, message, help)
  return documents.map(({ value, lineOf }) => ({ value, placeOf: (at) => ({ file, line: before + lineOf(at) }) }))
}

/** The resource that a patch without a target names by itself. */
function named(k: Kustomization, { value, placeOf }: PatchDocument, resources: Resource[]): Resource[] {
  const patch = { value: recordOrEmpty(value) }
  const alike = resources.filter(
    (one) => getResourceKind(one) === getResourceKind(patch) && listResourceNames(one).includes(getResourceName(patch)),
  )
  const found =
    alike.length > 1 ? alike.filter((one) => getResourceNamespace(one) === getResourceNamespace(patch)) : alike
  if (found.length === 1) return found
  const message = `this patch is for the ${getResourceKind(patch)} \`${getResourceName(patch)}\`, and there ${alike.length > 1 ? 'are several' : 'is none'}`
  complain(k, placeOf('metadata.name'), message, 'Give it the `kind` and `metadata.name` of one object, or a `target`.')
  return []
}

function selected(k: Kustomization, field: string, target: Target, resources: Resource[]): Resource[] {
  const fits = (key: keyof Target, texts: (resource: Resource) => string[]): ((resource: Resource) => boolean) => {
    const pattern = target[key]
    if (!pattern) return () => true
    const problem = patternProblem(pattern)
    if (problem !== null)
      k.refuse(`${field}.${key}`, problem, 'Write a name, or a regular expression such as `api-.*`.')
    return (resource) => problem === null && texts(resource).some((text) => compile(pattern).matches(text))
  }
  const has = (key: keyof Target, tags: string): ((resource: Resource) => boolean) => {
    const selector = readSelector(target[key] ?? '')
    if (typeof selector === 'string')
      k.refuse(`${field}.${key}`, `\`${target[key]}\` is no selector`, 'Write, for example, `app=api`.')
    return (resource) =>
      typeof selector !== 'string' &&
      matchesLabelSelector(selector, recordOrEmpty(getResourceMetadata(resource)[tags]) as Labels)
  }
  const tests = [
    fits('group', (one) => [groupAndVersion(one)[0]]),
    fits('version', (one) => [groupAndVersion(one)[1]]),
    fits('kind', (one) => [getResourceKind(one)]),
    fits('name', (one) => [listResourceNames(one)[0]!, getResourceName(one)]),
    fits('namespace', (one) => [
      getResourceNamespace({ value: one.changes[0]?.before ?? one.value }),
      getResourceNamespace(one),
    ]),
    has('labelSelector', 'labels'),
    has('annotationSelector', 'annotations'),
  ]
  const found = resources.filter((resource) => tests.every((test) => test(resource)))
  if (found.length === 0)
    k.problems.notes.add(`${k.file}:${k.placeOf(field).line}: this target selects nothing, so its patch has no effect`)
  return found
}

const BUILT_IN = /^(|apps|batch|autoscaling|policy|.*\.k8s\.io)$/

/** Returns false if the patch deletes the resource. */
function merge(resource: Resource, patch: Fields, { placeOf }: PatchDocument, { options = {} }: Patch): boolean {
  if (patch['$patch'] === 'delete') return false
  const { apiVersion, kind } = resource.value
  const { name, namespace } = getResourceMetadata(resource)
  const merged = recordOrEmpty(strategicMerge(resource.value, patch, BUILT_IN.test(groupAndVersion(resource)[0])))
  const metadata = { ...recordOrEmpty(merged['metadata']), namespace, ...(!options.allowNameChange && { name }) }
  const next = JSON.parse(
    JSON.stringify({ ...merged, apiVersion, ...(!options.allowKindChange && { kind }), metadata }),
  )
  editResource(
    resource,
    (field) => placeOf(findMatchingField(field, next, patch, false) ?? ''),
    () => next,
  )
  return true
}

function operate(k: Kustomization, resource: Resource, { value, placeOf }: PatchDocument): void {
  for (const [i, operation] of [value].flat().entries()) {
    const place = placeOf(`[${i}]`)
    try {
      editResource(
        resource,
        () => place,
        (copy) => jsonPatch(copy, [operation]),
      )
    } catch (error) {
      if (!(error instanceof PatchError)) throw error
      return complain(
        k,
        place,
        error.message,
        `Compare it with the ${getResourceKind(resource)} \`${getResourceName(resource)}\`.`,
      )
    }
  }
}
