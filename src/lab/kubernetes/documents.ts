import { isAlias, isMap, isScalar, isSeq, type Document, type Scalar } from 'yaml'
import { isRecord } from '../../lib/is-record.ts'
import { withoutBom } from '../../lib/without-bom.ts'
import type { Problems } from '../problems.ts'
import { FILE_SIZE, sizeOfSource, spend } from '../read-budget.ts'
import { noBreakSpaces, parseYaml, plainValue } from '../yaml/parse.ts'

/** One document of a manifest file, as kubectl would send it to the API server. */
export interface ManifestDocument {
  value: unknown
  /** The line of a field such as spec.ports[0].port, or of the nearest one around it that the document has. */
  lineOf(field: string): number
  /** The same for a document that Kustomize has put together from several files. */
  placeOf?(field: string): Place
}

export interface Place {
  file: string
  line: number
}

/** kubectl splits a file at such lines before it parses YAML. Source: apimachinery/pkg/util/yaml/decoder.go */
const SEPARATOR = /^---[ \t]*(?:#.*)?$/m

/** The documents of a YAML or JSON file. Empty ones are skipped, and broken ones reported. */
export function readDocuments(text: string, problems: Problems): ManifestDocument[] {
  if (!spend(problems, sizeOfSource(text))) return []
  const template = /^[^#\n]*\{\{/m.exec(text)
  const documents: ManifestDocument[] = []
  const known = problems.list.length
  let before = 0
  for (const part of withoutBom(text).replaceAll('\r\n', '\n').split(SEPARATOR)) {
    if (!spend(problems, FILE_SIZE, { line: before + 1 })) return []
    const document = readDocument(part, before, problems)
    if (document) documents.push(document)
    before += part.split('\n').length - 1
  }
  // Braces are fine in a text, such as a script in a ConfigMap.
  if (!template || (problems.list.length === known && !documents.some(({ value }) => hasPlaceholder(value))))
    return documents
  problems.list.length = known
  problems.add(
    { line: text.slice(0, template.index + template[0].length).split('\n').length },
    '',
    'this is a template, and a lab does not fill in templates',
    'Write the values themselves. For a Helm chart, run `helm template CHART > k8s/all.yaml`.',
  )
  return []
}

/** YAML reads `{{ name }}` as a map whose key is a map. */
const hasPlaceholder = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).some(([key, one]) => key.startsWith('{') || hasPlaceholder(one))

function readDocument(text: string, before: number, problems: Problems): ManifestDocument | null {
  const yaml = parseYaml(text, true)
  if (!spend(problems, yaml.aliased ?? 0, { line: before + 1 })) return null
  if (yaml.mistakes.length === 0) yaml.mistakes.push(...noBreakSpaces(text, yaml))
  // This finds aliases without an anchor, and those that would expand without end.
  if (yaml.mistakes.length === 0) plainValue(yaml)
  for (const { line, message, help } of yaml.mistakes) problems.add({ line: before + line }, '', message, help)
  if (yaml.mistakes.length > 0) return null
  const lines = new Map<string, number>()
  const value = valueOf(yaml.doc.contents, '', {
    doc: yaml.doc,
    mark(field, node) {
      const offset = (node as Scalar | null)?.range?.[0]
      if (offset !== undefined && !lines.has(field)) lines.set(field, before + yaml.lineAt(offset))
    },
  })
  if (value === null) return null
  const lineOf = (field: string): number =>
    lines.get(field) ??
    // The API server writes a map's key in brackets.
    lines.get(field.replace(/\[([^\]]*)\]$/, '.$1')) ??
    (field === '' ? before + 1 : lineOf(field.slice(0, Math.max(0, field.lastIndexOf('.'), field.lastIndexOf('[')))))
  return { value, lineOf }
}

interface Walk {
  doc: Document
  mark(field: string, node: unknown): void
}

export const joinFieldPath = (parent: string, name: string): string => (parent === '' ? name : `${parent}.${name}`)

function valueOf(node: unknown, field: string, walk: Walk): unknown {
  walk.mark(field, node)
  if (isAlias(node)) return valueOf(node.resolve(walk.doc), field, walk)
  if (isSeq(node)) return node.items.map((item, i) => valueOf(item, `${field}[${i}]`, walk))
  if (isScalar(node)) return scalarOf(node)
  if (!isMap(node)) return null
  const own: [string, unknown][] = []
  const merged: unknown[] = []
  for (const { key, value } of node.items) {
    if (isScalar(key) && typeof key.value === 'symbol') {
      merged.push(value)
      continue
    }
    const name = String(isScalar(key) ? scalarOf(key) : key)
    walk.mark(joinFieldPath(field, name), key)
    own.push([name, valueOf(value, joinFieldPath(field, name), walk)])
  }
  const inherited = merged.flatMap((value) => valueOf(value, field, walk)).reverse()
  return Object.fromEntries([...inherited.flatMap((map) => Object.entries(map ?? {})), ...own])
}

/** kubectl reads YAML 1.1, in which `no` is false and 0644 is octal. Source: go-yaml v2, resolve.go */
function scalarOf({ value, type, source = '', tag }: Scalar): unknown {
  if (type === 'PLAIN' && tag === undefined) {
    if (/^(y|Y|yes|Yes|YES|on|On|ON)$/.test(source)) return true
    if (/^(n|N|no|No|NO|off|Off|OFF)$/.test(source)) return false
    if (/^[-+]?0[0-7]+$/.test(source)) return parseInt(source, 8)
    if (/^[-+]?[1-9][\d_]*$/.test(source)) return Number(source.replaceAll('_', ''))
  }
  return value === null || ['string', 'number', 'boolean'].includes(typeof value) ? value : source
}

/** The items of a List, or else the document itself. */
export function expandListDocument(document: ManifestDocument): ManifestDocument[] {
  const { value, lineOf } = document
  if (!isRecord(value) || !String(value['kind']).endsWith('List') || !Array.isArray(value['items'])) return [document]
  return value['items'].flatMap((item: unknown, i) =>
    expandListDocument({
      value: item,
      lineOf: (field) => lineOf(field === '' ? `items[${i}]` : joinFieldPath(`items[${i}]`, field)),
    }),
  )
}
