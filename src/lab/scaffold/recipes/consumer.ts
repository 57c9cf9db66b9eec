import { identifier, sortedImports } from '../connect.ts'
import type { Draft } from '../draft.ts'
import { indented } from '../edit/text.ts'
import { addItem, fragment, keysAt } from '../edit/yaml.ts'
import { IN_MEMORY, KEEP, listRoute, SOURCE_VARIABLE, type Handler } from '../items.ts'
import { PACKAGES } from '../packages.ts'
import { addPythonService, HEALTH_ROUTE } from '../python-service.ts'
import type { Broker } from './brokers.ts'
import { connectObservability } from './observability.ts'

const STANDARD = ['import asyncio', 'import json', 'import logging', 'import os']

const consumerModule = (name: string, { title, consumer }: Broker, variable: string): string =>
  `"""Reads items from ${title}, and acknowledges each after handling it."""

${sortedImports([...STANDARD, 'from collections.abc import Awaitable, Callable', ...(consumer.standard ?? [])])}

${sortedImports(consumer.imports)}

ADDRESS = os.environ["${variable}"]
${consumer.definitions}
GROUP = "${name}"

type Handler = Callable[[dict], Awaitable[None]]


async def consume(handle: Handler) -> None:
${indented(consumer.consume, '    ')}


async def run(handle: Handler) -> None:
    """After an error, resume with the first unacknowledged item."""
    while True:
        try:
            await consume(handle)
        except Exception:
            logging.exception("the consumer failed, and restarts in 1 s")
        await asyncio.sleep(1)
`

const missingRoute = (producer: string): string => `@app.get("/missing")
async def missing() -> list[str]:
    """The items that ${producer} has, but that never arrived here."""
    async with httpx2.AsyncClient() as client:
        response = await client.get(os.environ["${SOURCE_VARIABLE}"])
    created = {item["id"] for item in response.raise_for_status().json()}
    return sorted(created - {item["id"] for item in await list_items()})


`

/** `producer`: the service whose items it can compare with its own; null if there is none. */
const main = (name: string, title: string, producer: string | null): string =>
  `"""The ${name} service handles the items that arrive through ${title}."""

import asyncio
${producer === null ? '' : 'import os\n'}from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager

${producer === null ? '' : 'import httpx2\n'}from fastapi import FastAPI

import consumer

${IN_MEMORY}


async def handle_item(item: dict) -> None:
    """The same item can arrive twice, so this has to be idempotent."""
    ${KEEP}
    print(f"handled item {item['id']}: {item['name']}")


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
    consuming = asyncio.create_task(consumer.run(handle_item))
    yield
    consuming.cancel()
    await asyncio.wait([consuming])


app = FastAPI(title="${name}", lifespan=lifespan)


${listRoute('app', '/items')}


${producer === null ? '' : missingRoute(producer)}${HEALTH_ROUTE}
`

interface Source {
  broker: Broker
  /** The broker's service. */
  server: string
  producer: { name: string; handler: Handler } | null
}

/** Adds a service that consumes a broker's items. Returns its address. */
export function addConsumer(draft: Draft, name: string, { broker, server, producer }: Source): string {
  const variable = `${identifier(server).toUpperCase()}_${broker.suffix ?? 'URL'}`
  const url = addPythonService(draft, name, {
    code: {
      'main.py': main(name, broker.title, producer?.name ?? null),
      'consumer.py': consumerModule(name, broker, variable),
    },
    packages: producer === null ? [broker.package] : [broker.package, PACKAGES.httpx2],
    settings: `environment:
  ${variable}: ${broker.address(server)}${producer === null ? '' : `\n  ${SOURCE_VARIABLE}: ${producer.handler.list}`}
depends_on:
  ${server}:
    condition: service_healthy`,
    peers: [server],
  })
  connectObservability(draft, name)
  if (producer?.handler.source) addInvariant(draft, name, url, producer.name, producer.handler.source)
  return url
}

const SWARM = 'swarm.yaml'
/** A short, busy scenario, so that a random crash is likely to interrupt a request. */
const NAMES = ['teapot', 'cup', 'saucer', 'kettle', 'spoon', 'jug', 'tray', 'strainer']

/** Tells "Find what breaks" what the two services promise together. */
function addInvariant(draft: Draft, name: string, url: string, producer: string, source: string): void {
  const invariant = `name: every item of ${producer} reaches ${name}\nrequest: GET ${url}/missing\njson: []`
  if (!draft.has(SWARM)) {
    draft.files[SWARM] = `# What "Find what breaks" sends while it injects random faults,
# and what has to be true once the services have recovered.
requests:
${NAMES.map((item) => `  - 'POST ${source} {"name": "${item}"}'`).join('\n')}
for: 2s
crash: [${JSON.stringify(producer)}]
recovery: 20s
`
  }
  if (keysAt(draft.text(SWARM), []).length === 0) return draft.note(`Add this invariant to ${SWARM}:`, invariant)
  draft.edit(SWARM, (text) => addItem(text, ['invariants'], fragment(invariant)))
}
