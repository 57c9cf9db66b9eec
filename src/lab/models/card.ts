import type { Distribution, ModelCard, ModelField, FieldSource, GroundTruth } from '../../contract/model-card.ts'
import { asItems, asMap, asText, createField, reportField, type Field } from '../yaml/fields.ts'
import { getParentFolder } from '../paths.ts'
import type { Problems } from '../problems.ts'
import { readServerSettings } from '../images/settings-file.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readText } from '../read-text.ts'
import { readTree } from '../yaml/tree.ts'

const WHAT = "a model's card"
const CARD = '{name: delivery-time, predicts: minutes until an order arrives, inputs: {distance: {unit: km}}}'
const FIELD = '{unit: km, range: [0, 12], quantiles: [0.2, 1.5, 3, 4.4, 12]}'
const TRUTH =
  '{id: order_id, prediction: {request: POST /predict, value: minutes}, actual: {topic: deliveries, value: minutes}}'

/** What is in the card's text. `model` and `version` are there only if the card names them. */
type Read = Omit<ModelCard, 'file' | 'hash' | 'model' | 'version'> & Partial<Pick<ModelCard, 'model' | 'version'>>

/** Reads a card. Mistakes go to `problems`; null if the file is no YAML. docs/projects/MODELS.md lists the keys. */
export function readCard(files: LabFiles, path: string, problems: Problems): Read | null {
  const value = readTree(readText(files, path, problems) ?? '', problems, null)
  if (!value) return null
  const card: Field = { key: '', line: 1, from: { file: path, base: getParentFolder(path) }, value, problems }
  if (value.kind !== 'map') return reportField(card, `${WHAT} is a map`, `For example: ${CARD}`)
  const fields = readServerSettings(WHAT, card, CARD, [
    'name',
    'version',
    'predicts',
    'inputs',
    'outputs',
    'data',
    'figures',
    'limits',
    'truth',
  ])
  const [name, version] = [textIn(fields, 'name', 'delivery-time'), textIn(fields, 'version', '2')]
  const limits = fields.get('limits')
  return {
    ...(name === '' ? {} : { model: name }),
    ...(version === '' ? {} : { version }),
    predicts: textIn(fields, 'predicts', 'minutes until an order arrives'),
    inputs: readValues(fields.get('inputs')),
    outputs: readValues(fields.get('outputs')),
    data: readData(fields.get('data')),
    figures: eachIn(fields.get('figures'), '{mean absolute error: 2.6 min}').map((field) => [
      lastOf(field),
      asText(field, '2.6 min') ?? '',
    ]),
    limits: limits === undefined ? [] : textsIn(limits, 'limits: [It has never seen an order outside of the town]'),
    truth: readTruth(fields.get('truth')),
  }
}

/** Numbers keep the digits with which they are written: version 1.10 is not version 1.1. */
function textIn(fields: ReadonlyMap<string, Field>, name: string, example: string): string {
  const field = fields.get(name)
  if (!field) return ''
  return (
    (field.value.kind === 'scalar' && typeof field.value.value === 'number' ? field.value.written : undefined) ??
    asText(field, `${name}: ${example}`) ??
    ''
  )
}

const lastOf = ({ key }: Field): string => key.slice(key.indexOf('.') + 1)

/** The fields of a map whose names the author chooses. */
function eachIn(field: Field | undefined, example: string): Field[] {
  const map = field && asMap(field, example)
  return map ? [...map.entries].map(([name, entry]) => createField(field.key, name, entry, field.problems)) : []
}

/** Texts of a list, or a single one. */
const textsIn = (field: Field, example: string): string[] =>
  (field.value.kind === 'scalar' ? [field] : (asItems(field, example) ?? [])).flatMap(
    (item) => asText(item, example) ?? [],
  )

const readValues = (field: Field | undefined): ModelField[] =>
  eachIn(field, `{distance: ${FIELD}}`).map((one) => {
    const name = lastOf(one)
    if (one.value.kind === 'scalar')
      return {
        name,
        unit: '',
        about: one.value.value === null ? '' : (asText(one, 'by road') ?? ''),
        range: null,
        training: null,
      }
    const fields = readServerSettings(WHAT, one, FIELD, ['unit', 'about', 'range', 'quantiles', 'shares'])
    return {
      name,
      unit: textIn(fields, 'unit', 'km'),
      about: textIn(fields, 'about', 'by road'),
      range: readRange(fields.get('range')),
      training: readDistribution(fields),
    }
  })

function readRange(field: Field | undefined): [number, number] | null {
  const [from, to, ...more] = field ? numbersIn(field, '[0, 12]') : []
  if (!field || from === undefined) return null
  return to === undefined || to < from || more.length > 0
    ? reportField(field, '`range` must be the least and the greatest value', 'For example: range: [0, 12]')
    : [from, to]
}

function readDistribution(fields: ReadonlyMap<string, Field>): Distribution | null {
  const [quantiles, shares] = [fields.get('quantiles'), fields.get('shares')]
  if (quantiles && shares)
    return reportField(
      shares,
      '`quantiles` and `shares` are here both',
      'Keep `shares` if there are few different values, or else `quantiles`.',
    )
  if (shares) {
    const each = eachIn(shares, '{bike: 0.7, car: 0.3}').map((field): [string, number] => [
      field.key.slice(shares.key.length + 1),
      numberIn(field, '0.3') ?? 0,
    ])
    const sum = each.reduce((all, [, share]) => all + share, 0)
    return Math.abs(sum - 1) < 0.02 && each.every(([, share]) => share >= 0)
      ? { shares: each }
      : reportField(
          shares,
          `the shares have a sum of ${Number(sum.toPrecision(3))}`,
          'Together they must be 1, as in {bike: 0.7, car: 0.3}.',
        )
  }
  if (!quantiles) return null
  const values = numbersIn(quantiles, '[0.2, 1.5, 3, 4.4, 12]')
  const isRising = values.every((value, i) => i === 0 || value >= values[i - 1]!)
  return values.length >= 3 && isRising
    ? { quantiles: values }
    : reportField(
        quantiles,
        '`quantiles` must be three or more rising numbers',
        'Write the least value of the training data, those in between and the greatest: [0.2, 1.5, 3, 4.4, 12]. In pandas: column.quantile([0, 0.25, 0.5, 0.75, 1]).',
      )
}

const numbersIn = (field: Field, example: string): number[] =>
  (asItems(field, example) ?? []).flatMap((item) => numberIn(item, '1.5') ?? [])

function numberIn(field: Field, example: string): number | null {
  const value = field.value.kind === 'scalar' ? field.value.value : null
  return typeof value === 'number' && Number.isFinite(value)
    ? value
    : reportField(field, `\`${lastOf(field)}\` must be a number`, `For example: ${example}`)
}

function readData(field: Field | undefined): ModelCard['data'] {
  if (!field) return {}
  if (field.value.kind === 'scalar') return { about: asText(field, 'data: 8,000 orders of last spring') ?? '' }
  const fields = readServerSettings(WHAT, field, '{about: orders of last spring, rows: 8000, licence: CC0-1.0}', [
    'about',
    'source',
    'licence',
    'rows',
  ])
  const rows = fields.get('rows')
  const count = rows && numberIn(rows, '8000')
  return {
    ...Object.fromEntries(
      (['about', 'source', 'licence'] as const)
        .map((name) => [name, textIn(fields, name, 'text')])
        .filter(([, text]) => text !== ''),
    ),
    ...(typeof count === 'number' ? { rows: count } : {}),
  }
}

function readTruth(field: Field | undefined): GroundTruth | null {
  if (!field) return null
  const fields = readServerSettings(WHAT, field, TRUTH, ['id', 'prediction', 'actual'])
  const [prediction, actual] = [readSeen(fields.get('prediction')), readSeen(fields.get('actual'))]
  const id = textIn(fields, 'id', 'order_id')
  for (const name of ['id', 'prediction', 'actual'])
    if (!fields.has(name)) reportField(field, `\`truth\` has no \`${name}\``, `For example: truth: ${TRUTH}`)
  return prediction && actual && id !== '' ? { id, prediction, actual } : null
}

function readSeen(field: Field | undefined): FieldSource | null {
  if (!field) return null
  const fields = readServerSettings(WHAT, field, '{topic: deliveries, value: minutes}', ['request', 'topic', 'value'])
  const [request, topic, value] = [
    textIn(fields, 'request', 'POST /predict'),
    textIn(fields, 'topic', 'deliveries'),
    textIn(fields, 'value', 'minutes'),
  ]
  if (value === '')
    return reportField(
      field,
      `\`${lastOf(field)}\` names no \`value\``,
      'Write the name of the field that holds it, such as value: minutes.',
    )
  if ((request === '') === (topic === ''))
    return reportField(
      field,
      `\`${lastOf(field)}\` needs a \`request\` or a \`topic\``,
      'Write {request: POST /predict, value: minutes} or {topic: deliveries, value: minutes}.',
    )
  if (topic !== '') return { topic, value }
  const [, method = '', path = ''] = /^([A-Za-z]+)\s+(\/\S*)$/.exec(request) ?? []
  return path === ''
    ? reportField(
        fields.get('request')!,
        `"${request}" is no request`,
        'Write its method and path, such as POST /predict or GET /orders/{order_id}/time.',
      )
    : { request: { method: method.toUpperCase(), path }, value }
}
