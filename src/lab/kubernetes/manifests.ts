import type { KubeObject } from '../../contract/kubernetes.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import { createProblems, type Problems } from '../problems.ts'
import { readText } from '../read-text.ts'
import { unreadNotes } from '../yaml/unread.ts'
import { isRecord } from '../../lib/is-record.ts'
import { decode, type Finding } from './decode.ts'
import { withDefaults } from './defaults.ts'
import { expandListDocument, readDocuments, type ManifestDocument } from './documents.ts'
import { ingressNotes } from './ingress.ts'
import { classifyDocument } from './kinds.ts'
import { kustomize } from './kustomize/build.ts'
import { isKustomization } from './kustomize/kustomization.ts'
import { runsNginx } from './nginx-pods.ts'
import { explainOmittedWorkload, findUnsupportedFields, findNoEffectFields } from './unsupported.ts'
import { invalidMessage, validate } from './validation.ts'

export interface ReadObject {
  object: KubeObject
  file: string
  line: number
  /** As it is written: before the defaults, and with its nulls. */
  given: unknown
  /** The line of a field, such as spec.replicas. */
  lineOf(field: string): number
}

export interface Manifests {
  /** Only those without a problem. */
  objects: ReadObject[]
  /** Valid workloads that a lab leaves out, such as a front end. */
  omitted: KubeObject[]
  problems: SourceProblem[]
  notes: string[]
}

/** The files that `kubectl apply -f` reads: the file itself, or those directly in the folder, by name. */
export function manifestsAt(files: LabFiles, fileOrFolder: string): string[] {
  const path = resolvePath('', fileOrFolder)
  if (path === null) return []
  if (Object.hasOwn(files, path)) return [path]
  return Object.keys(files)
    .filter((file) => getParentFolder(file) === path && /\.(ya?ml|json)$/.test(file))
    .sort()
}

/**
 * Parses, defaults and validates the objects of these files. A kustomization stands for the objects that it makes,
 * unless `kustomizes` is false. Never throws.
 */
export function readManifests(files: LabFiles, paths: readonly string[], kustomizes = true): Manifests {
  const read: Manifests = { objects: [], omitted: [], problems: [], notes: [] }
  for (const path of paths) {
    const problems = createProblems(path, read.problems)
    const documents =
      kustomizes && isKustomization(path)
        ? kustomized(files, path, problems)
        : readDocuments(readText(files, path, problems) ?? '', problems).flatMap(expandListDocument)
    for (const document of documents) {
      const object = readObject({ file: path, ...document }, files, problems, read.omitted)
      if (object) read.objects.push(object)
    }
    read.notes.push(...problems.notes, ...unreadNotes(problems))
  }
  return read
}

/** Nothing, if it fails: objects that lack a patch would only add misleading problems. */
function kustomized(files: LabFiles, path: string, problems: Problems): ManifestDocument[] {
  const own = createProblems(path)
  const { documents } = kustomize(files, path, own)
  for (const one of own.list) problems.within(one.file).add(one, one.key, one.message, one.help)
  for (const note of own.notes) problems.notes.add(note)
  return own.list.length > 0 ? [] : documents
}

function readObject(
  document: ManifestDocument & { file: string },
  files: LabFiles,
  problems: Problems,
  omitted: KubeObject[],
): ReadObject | null {
  const { value, file, lineOf, placeOf = (field) => ({ file, line: lineOf(field) }) } = document
  const note = (field: string, text: string): null => {
    problems.notes.add(`${placeOf(field).file}:${placeOf(field).line}: ${text}`)
    return null
  }
  const refuse = (findings: Finding[]): null => {
    for (const { field, message, help } of findings) {
      // The other objects run without an Ingress.
      if (isRecord(value) && value['kind'] === 'Ingress') note(field, `this Ingress is left out: ${message}. ${help}`)
      else problems.within(placeOf(field).file).add(placeOf(field), field, message, help)
    }
    return null
  }
  const kind = classifyDocument(value)
  if ('note' in kind) return note('kind', kind.note)
  if ('problem' in kind) return refuse([kind.problem])
  const decoded = decode(value, kind.schema)
  if (decoded.malformed.length > 0) return refuse(decoded.malformed)
  const given = decoded.value
  const object = withDefaults(given as KubeObject)
  const errors = validate(object).map((error) => ({
    field: error.field,
    message: invalidMessage(object, [error]),
    help: error.help ?? 'Correct this field: a real cluster refuses it too.',
  }))
  if (errors.length > 0) return refuse([...errors, ...decoded.unsupported])
  const isWhole = decoded.unsupported.length === 0 && findUnsupportedFields(object).length === 0
  const omission = isWhole && runsNginx(files, object) ? null : explainOmittedWorkload(files, object)
  if (omission) {
    omitted.push(object)
    return note('', omission)
  }
  const unsupported = [...decoded.unsupported]
  if (unsupported.length === 0) unsupported.push(...findUnsupportedFields(object))
  // The rest of a project is of use without its nightly backup.
  if (object.kind === 'CronJob' && unsupported[0]) {
    const { field, message, help } = unsupported[0]
    omitted.push(object)
    return note(field, `this CronJob is left out, because ${message}. ${help.replace(/\.$/, '')}`)
  }
  if (unsupported.length > 0) return refuse(unsupported)
  if (object.kind === 'Ingress') for (const [field, text] of ingressNotes(object)) note(field, text)
  for (const key of [...decoded.withoutEffect, ...findNoEffectFields(object)])
    problems.uses.set(`${file}:${lineOf(key)}:${key}`, { ...placeOf(key), key, isAccepted: true, isRead: false })
  return { object, file, line: lineOf(''), given, lineOf }
}
