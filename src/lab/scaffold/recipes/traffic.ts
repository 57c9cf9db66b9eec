import type { SavedRequest } from '../../../contract/lesson.ts'
import { renderCreateItemLines } from '../connect.ts'
import type { Draft } from '../draft.ts'
import { findHandler, postItem } from '../items.ts'
import { locateProgram } from '../program.ts'

/** A request that gives a FastAPI service something to measure and trace, for the page and as the lines of a check. */
export function trafficTo(draft: Draft, service: string): { request: SavedRequest; lines: string } {
  const program = locateProgram(draft, service)
  const handler = findHandler(draft, program)
  if (handler !== null && handler.source === handler.list)
    return { request: postItem(handler.list), lines: renderCreateItemLines(handler.list) }
  const url = handler?.list ?? `${program.url}/openapi.json`
  return { request: { name: `Call ${service}`, method: 'GET', url, headers: [], body: '' }, lines: `lab.get("${url}")` }
}
