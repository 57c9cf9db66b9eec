import {
  addCheck,
  renderAwaitItemLines,
  connectClient,
  renderCreateItemLines,
  identifier,
  type Client,
  type Recipe,
} from '../connect.ts'
import { createRoute, IN_MEMORY, ITEM_MODEL, listRoute, postItem } from '../items.ts'
import { PACKAGES } from '../packages.ts'
import { addPythonService, HEALTH_ROUTE } from '../python-service.ts'
import { connectObservability } from './observability.ts'

const main = (name: string): string => `"""The ${name} service creates and lists items."""

from uuid import uuid4

from fastapi import FastAPI
from pydantic import BaseModel, Field

app = FastAPI(title="${name}")

${IN_MEMORY}


${ITEM_MODEL}


${createRoute('app', '/items')}


${listRoute('app', '/items')}


${HEALTH_ROUTE}
`

const clientOf = (name: string): Client => ({
  module: `${identifier(name)}_client`,
  about: `Sends items to the ${name} service.`,
  action: 'send',
  packages: [PACKAGES.httpx2],
  standard: [],
  imports: ['import httpx2'],
  definitions: 'TIMEOUT = 2  # seconds',
  variable: 'client',
  type: 'httpx2.AsyncClient',
  open: 'httpx2.AsyncClient(base_url=ADDRESS, timeout=TIMEOUT)',
  send: 'response = await client.post("/items", json=item)\nresponse.raise_for_status()',
})

export const addApi: Recipe = (draft, { name, connect }) => {
  const address = addPythonService(draft, name, { code: { 'main.py': main(name) }, peers: connect })
  const [caller] = connect
  const handler = caller === undefined ? null : connectClient(draft, caller, { name, address }, clientOf(name))
  connectObservability(draft, name)
  const own = `${address}/items`
  const source = handler?.source ?? own
  const claim = source === own ? `${name} lists an item after creating it` : `${caller} passes each item on to ${name}`
  addCheck(
    draft,
    name,
    `${name}_lists_a_new_item`,
    `"""${claim}"""\n${renderCreateItemLines(source)}\n${renderAwaitItemLines(own, name)}`,
  )
  const text = source === own ? `\`${name}\` keeps it in memory.` : `\`${caller}\` passes it on to \`${name}\`.`
  return {
    show: draft.beside(`${name}/main.py`),
    next: { text: `Create an item: ${text}`, request: postItem(source), view: source === own ? 'logs' : 'traces' },
  }
}
