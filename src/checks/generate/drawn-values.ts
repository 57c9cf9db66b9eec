import { isRecord } from '../../lib/is-record.ts'
import { quotePython } from '../../lib/python-codegen.ts'
import { parseJsonContainer, parseRequestJson, type Act } from './acts.ts'

/** A value of the author's that a check could draw instead. A number is recognised only under its `key`. */
export interface DrawableValue {
  value: string | number
  key: string
  /** The call that draws one like it. */
  draw: string
}

function drawFor(value: unknown): string | undefined {
  // Smaller numbers are the likelier to stay within what a service accepts.
  if (typeof value === 'number') return Number.isInteger(value) && value > 1 ? `draw.integer(1, ${value})` : undefined
  if (typeof value !== 'string') return undefined
  const prefix = /^([a-z]+[-_])\d+$/i.exec(value)?.[1]
  if (prefix !== undefined) return `draw.id(${quotePython(prefix)})`
  if (/^[A-Z][a-z]+$/.test(value)) return 'draw.name()'
  return /^[a-z]{3,}$/.test(value) ? 'draw.word()' : undefined
}

/** [AU9] Returns the names, words, ids and counts that the acts' requests have in their JSON, and of their paths the ids and whatever a response repeats. */
export function findDrawableValues(acts: readonly Act[]): DrawableValue[] {
  const found = new Map<string, DrawableValue>()
  const offer = (key: string, value: unknown): void => {
    const [draw, id] = [drawFor(value), typeof value === 'string' ? value : `${key} ${String(value)}`]
    if (draw !== undefined && !found.has(id)) found.set(id, { key, value: value as string | number, draw })
  }
  for (const act of acts) {
    if (act.type !== 'http') continue
    const json = parseRequestJson(act.request)
    if (isRecord(json)) for (const [key, value] of Object.entries(json)) offer(key, value)
    const segments = act.request.url.split('?')[0]!.split('/').slice(3)
    const returned = Object.entries(parseJsonContainer(act.outcomes[0]?.body ?? '') ?? {})
    for (const [i, segment] of segments.entries()) {
      const [key] = returned.find(([, value]) => value === segment) ?? []
      if (key !== undefined) offer(key, segment)
      else if (/\d$/.test(segment)) offer(`${segments[i - 1]?.replace(/s$/, '') ?? 'the'}_id`, segment)
    }
  }
  return [...found.values()]
}
