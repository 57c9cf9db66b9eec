import type { Step, Yield } from '../../../contract/workload.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import { getResponseBody, getHeaderValues, type SentRequest } from '../../scenario/sent-requests.ts'
import type { Slot } from './build-request.ts'
import { toSchemaNode, type Operation } from './operations.ts'
import { UnquotedNumber, isNumeric } from './samples.ts'

/** A value that a response has had, or that a successful request has chosen. */
export interface KnownValue {
  yielded: Yield
  step: Step
  operation: Operation
  /** Both without case and separators: `order` and `id` for the field `id` of what POST /orders has returned. */
  thing: string
  field: string
  isNumber: boolean
}

const MAX_FIELDS = 40
const ID = /(uuid|id|pk)$/
/** Whether a name is `id`, `order_id` or `orderId`, but not `paid`. */
export const isReference = (name: string): boolean => /(^|[_-])(uu)?id$|^pk$|[a-z](Id|ID|Uuid)$/.test(name)
/** Fields by which things are found, apart from ids. */
const KEY = /^(slug|sku|code|key|isbn)$/
const PERSON = /^(owner|author|creator|customer|member|account|sender|recipient|receiver|assignee)$/
const WRAPPER = /^(data|result|results|item|items|payload)$/
const VERB = /^(create|add|new|register|signup|submit|start|list|all|get|me|v\d+|api)$/

const simple = (name: string): string => name.toLowerCase().replaceAll(/[^\p{L}\p{M}\p{N}]/gu, '')
const singular = (word: string): string => word.replace(/ies$/, 'y').replace(/(?<=ss|x|ch|sh)es$|(?<!s)s$/, '')

/** What a path is about: `order` for /api/orders/create. */
function thingOf(path: string): string {
  const words = path.split('/').filter((step) => !step.startsWith('{'))
  const nouns = words.map((word) => simple(word.replace(/^(create|add|new|get)[_-]/, '')))
  return singular(nouns.findLast((word) => word !== '' && !VERB.test(word)) ?? '')
}

/** The texts and numbers of a JSON value, with their paths, outermost first. Of a list, only the first entry counts. */
export function listJsonLeaves(json: unknown): { path: string[]; value: string | number }[] {
  const leaves: ReturnType<typeof listJsonLeaves> = []
  const open = [{ path: [] as string[], value: json }]
  for (const { path, value } of open) {
    if (typeof value === 'string' || typeof value === 'number') leaves.push({ path, value })
    else if (path.length < 3 && Array.isArray(value)) open.push({ path: [...path, '0'], value: value[0] })
    else if (path.length < 3 && isRecord(value))
      for (const key of Object.keys(value).slice(0, MAX_FIELDS)) open.push({ path: [...path, key], value: value[key] })
  }
  return leaves
}

/** Finds the producer for each consumer by their names, as RESTler does. */
export class KnownValues {
  readonly #all: KnownValue[] = []

  /** `chosen`: the values of the request that no other step has yielded. */
  learn(operation: Operation, sent: SentRequest, chosen: Map<string, string>, own = thingOf(operation.path)): void {
    const { step } = sent.of!
    const add = (source: Yield, field: string, isNumber: boolean, thing = own): void => {
      const yielded = { ...source, name: `${thing}.${simple(field)}.${this.#all.length + 1}` }
      this.#all.push({ yielded, step, operation, thing, field: simple(field), isNumber })
    }
    for (const { path, value } of listJsonLeaves(parseJson(getResponseBody(sent)))) {
      const [field = 'id', holder] = path.filter((key) => key !== '0').toReversed()
      // A bare text may as well be "OK".
      if (path.length === 0 && !/^[\w-]*\d[\w-]*$/.test(String(value))) continue
      const thing = holder === undefined || WRAPPER.test(holder) ? own : singular(simple(holder))
      add({ name: '', from: 'json', path }, field, typeof value === 'number', thing)
    }
    const [location] = getHeaderValues(sent, 'location')
    if (location !== undefined && /\d[^/]*\/?$/.test(location))
      add({ name: '', from: 'location' }, 'id', /\/\d+\/?$/.test(location))
    for (const [field, text] of chosen)
      add({ name: '', from: 'request', text }, field, /^\d+(\{\{round\}\})?$/.test(text))
  }

  /** The best value for a slot of an operation. What has been created beats what was there, and so does its own service. */
  find(operation: Operation, slot: Slot): KnownValue | undefined {
    let best: { known: KnownValue; score: number } | undefined
    const wanted = simple(slot.name)
    for (const known of this.#all) {
      // A user's `name` is the `username` only if the user has no field of that name.
      const isPart = known.thing + known.field === wanted
      if (
        isPart &&
        this.#all.some(({ thing, field, step }) => step === known.step && thing === known.thing && field === wanted)
      )
        continue
      const fit = isNumeric(slot.schema) && !known.isNumber ? 0 : fitOf(known, operation, slot)
      const score =
        fit + (known.step.role === 'read' ? 0 : 2.5) + (known.operation.origin === operation.origin ? 0.25 : 0)
      if (fit > 0 && score > (best?.score ?? 0)) best = { known, score }
    }
    return best?.known
  }
}

/** The placeholder for a value, of the type that the slot wants. */
export function buildPlaceholder({ yielded, isNumber }: KnownValue, { schema }: Slot): unknown {
  const text = `{{${yielded.name}}}`
  return isNumber && toSchemaNode(schema)['type'] !== 'string' ? new UnquotedNumber(text) : text
}

/** How well a value suits a slot; 0 if it does not. */
function fitOf({ thing, field, operation: source }: KnownValue, operation: Operation, { name, after }: Slot): number {
  const wanted = simple(name)
  const isId = /^(uuid|id|pk)$/.test(field) || field === `${thing}id`
  const stem = isReference(name) ? singular(wanted.replace(ID, '')) : ''
  if (after !== undefined) {
    const isBelow = source.origin === operation.origin && source.path.replace(/\/?$/, '/') === after
    const isSameAddress = source.origin === operation.origin && source.path.startsWith(`${after}{${name}}`)
    if (isSameAddress && field === wanted) return 5
    if (thing === thingOf(after) || (isBelow && thing === thingOf(source.path))) {
      if (field === wanted || thing + field === wanted) return 6
      if (isId && (stem === '' ? isReference(name) || wanted === thing : stem === thing)) return 5
      if (isId) return isReference(name) ? 2.5 : 0.5
    }
    if (field === wanted && !/^(uuid|id|pk)$/.test(wanted)) return 2
  }
  if (stem !== '') {
    if (isId && thing === stem) return 4
    if (field === wanted) return 3
    return isId && thing !== '' && (stem.endsWith(thing) || (thing === 'user' && PERSON.test(stem))) ? 2 : 0
  }
  if (after === undefined && field === wanted && source.method !== 'GET' && source.path.includes(`{${name}}`)) return 3
  if (thing === '' || (after === undefined && thing === thingOf(operation.path))) return 0
  if (thing + field === wanted || (KEY.test(wanted) && field === wanted)) return 3
  return isId && singular(wanted) === thing ? 1 : 0
}
