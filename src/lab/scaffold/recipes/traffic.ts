import type { SavedRequest } from '../../../contract/lesson.ts'
import { creatingItem } from '../connect.ts'
import type { Draft } from '../draft.ts'
import { findHandler, postItem } from '../items.ts'
import { programOf } from '../program.ts'

/** A request that gives a FastAPI service something to measure and trace, for the page and as the lines of a check. */
export function trafficTo(draft: Draft, service: string): { request: SavedRequest; lines: string } {
  const program = programOf(draft, service)
  const handler = findHandler(draft, program)
  if (handler !== null && handler.source === handler.list)
    return { request: postItem(handler.list), lines: creatingItem(handler.list) }
  const url = handler?.list ?? `${program.url}/openapi.json`
  return { request: { name: `Call ${service}`, method: 'GET', url, headers: [], body: '' }, lines: `lab.get("${url}")` }
}
