import type { LabEvent } from '../../contract/events.ts'
import type { SavedRequest } from '../../contract/saved-actions.ts'
import { parseJson } from '../../lib/parse-json.ts'

const PLACEHOLDER = /\{\{([\w-]+)\}\}/g

/**
 * [D62] Replaces each `{{name}}` with the latest JSON field or header of that name in a response to one of the learner's
 * requests. `missing`: the names that no response had, which stay as they are written.
 */
export function fillRequest(
  saved: SavedRequest,
  events: readonly LabEvent[],
): { request: SavedRequest; missing: string[] } {
  const missing = new Set<string>()
  const fill = (text: string): string =>
    text.replace(PLACEHOLDER, (whole, name: string) => findLatest(name, events) ?? (missing.add(name), whole))
  const headers = saved.headers.map(([name, value]): [string, string] => [name, fill(value)])
  return { request: { ...saved, url: fill(saved.url), body: fill(saved.body), headers }, missing: [...missing] }
}

function findLatest(name: string, events: readonly LabEvent[]): string | undefined {
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i]!
    if (event.kind !== 'http.response' || event.request === undefined) continue
    const fields = Object(parseJson(event.body.text)) as Record<string, unknown>
    if (!Array.isArray(fields) && Object.hasOwn(fields, name))
      return typeof fields[name] === 'string' ? fields[name] : JSON.stringify(fields[name])
    const header = event.headers.find(([one]) => one.toLowerCase() === name.toLowerCase())
    if (header !== undefined) return header[1]
  }
  return undefined
}

/** Whether a text can be made from a template. URLs have their braces encoded. */
export function fitsTemplate(template: string, text: string): boolean {
  const [first = '', ...rest] = template.split(/\{\{[\w-]+\}\}|%7B%7B[\w-]+%7D%7D/)
  const last = rest.pop()
  if (last === undefined) return template === text
  let at = text.startsWith(first) ? first.length : -1
  for (const part of rest) {
    const found = at < 0 ? -1 : text.indexOf(part, at)
    at = found < 0 ? -1 : found + part.length
  }
  return at >= 0 && text.slice(at).endsWith(last)
}
