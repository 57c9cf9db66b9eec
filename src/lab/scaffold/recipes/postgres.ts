import { formatCodeList } from '../../problems.ts'
import {
  addCheck,
  renderAwaitItemLines,
  renderCreateItemLines,
  linkService,
  noteCall,
  type Recipe,
} from '../connect.ts'
import { freeName, type Draft } from '../draft.ts'
import { addVolume } from '../edit/compose.ts'
import { keysAt } from '../edit/yaml.ts'
import { addStep, ensureHandler, isInMemory, moveToDatabase, ownFields, postItem } from '../items.ts'
import { PACKAGES, requirePackages } from '../packages.ts'
import { addModule, locateProgram, setUpInEntry } from '../program.ts'
import { healthcheck } from '../python-service.ts'

const TABLES = `-- PostgreSQL runs this file once, when the database is new.
CREATE TABLE items (
    id      text PRIMARY KEY,
    name    text NOT NULL,
    created timestamptz NOT NULL DEFAULT now()
);
`

const INSERT = `"INSERT INTO items (id, name) VALUES (%(id)s, %(name)s)"
            " ON CONFLICT (id) DO UPDATE SET name = excluded.name",
            item,`

/** `route`: where the module itself lists the rows; '' if the service's own route does. */
const asyncModule = (variable: string, route: string): string => `"""Stores items in PostgreSQL."""

import os
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager

from fastapi import APIRouter, FastAPI
from psycopg.rows import dict_row
from psycopg_pool import AsyncConnectionPool

pool = AsyncConnectionPool(
    os.environ["${variable}"], min_size=1, max_size=4, timeout=5, open=False
)


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
    """Keep the pool open for as long as the service runs."""
    async with pool:
        yield


router = APIRouter(lifespan=lifespan)


async def save(item: dict) -> None:
    # The transaction commits at the end of the block.
    async with pool.connection() as connection:
        await connection.execute(
            ${INSERT}
        )


${route === '' ? '' : `@router.get("${route}")\n`}async def load_all() -> list[dict]:
    async with pool.connection() as connection:
        cursor = connection.cursor(row_factory=dict_row)
        await cursor.execute("SELECT id, name FROM items ORDER BY created")
        return await cursor.fetchall()
`

const blockingModule = (variable: string): string => `"""Stores items in PostgreSQL."""

import os

import psycopg


def save(item: dict) -> None:
    # The transaction commits at the end of the block.
    with psycopg.connect(os.environ["${variable}"]) as connection:
        connection.execute(
            ${INSERT}
        )
`

function addServer(draft: Draft, name: string, peers: readonly string[]): void {
  const volumes = keysAt(draft.text(draft.composePath), ['volumes'])
  const volume = freeName(`${name}-data`, (one) => volumes.includes(one))
  // Over TCP, because the server that runs the SQL files listens only on a Unix socket.
  const yaml = `image: postgres:17.6
environment:
  POSTGRES_USER: app
  POSTGRES_PASSWORD: secret
  POSTGRES_DB: app
volumes:
  - ./${name}:/docker-entrypoint-initdb.d
  - ${volume}:/var/lib/postgresql/data
${healthcheck(['CMD', 'pg_isready', '-h', '127.0.0.1', '-U', 'app'])}`
  draft.addService(name, yaml, peers)
  draft.edit(draft.composePath, (text) => addVolume(text, volume))
}

export const addPostgres: Recipe = (draft, { name, connect }) => {
  const tables = draft.beside(`${name}/tables.sql`)
  draft.files[tables] = TABLES
  addServer(draft, name, connect)
  const alone = {
    show: tables,
    next: { text: `\`${name}\` has an empty table, \`items\`.`, view: 'database' },
  } as const
  const [service] = connect
  if (service === undefined) return alone

  const program = locateProgram(draft, service)
  const variable = linkService(draft, program, { name, address: `postgresql://app:secret@${name}:5432/app` })
  if (!program.isFastApi) {
    requirePackages(draft, program, [PACKAGES.psycopg])
    noteCall(draft, program, addModule(draft, program, 'database', blockingModule(variable)), 'save')
    return alone
  }
  requirePackages(draft, program, [PACKAGES.psycopg, PACKAGES.psycopgPool])
  const handler = ensureHandler(draft, program)
  const route = isInMemory(draft, handler) ? '' : `/${name}/items`
  const module = addModule(draft, program, 'database', asyncModule(variable, route))
  if (route === '') moveToDatabase(draft, program, handler, module)
  else addStep(draft, program, handler, `${module}.save`, true)
  const fields = ownFields(draft, handler)
  if (fields.length > 0)
    draft.note(
      `The table has no column for ${formatCodeList(fields)} yet. Extend ${tables} and the SQL in ${module}.py.`,
    )
  const isSetUp = setUpInEntry(draft, program, module, (app) => `${app}.include_router(${module}.router)`)
  if (!isSetUp || handler.source === null) return alone

  const list = route === '' ? handler.list : program.url + route
  const pause = handler.source === handler.list ? '' : `lab.sleep(5)  # until ${service} has handled it\n`
  const body = `"""An item in ${name} survives a crash of ${service}"""
${renderCreateItemLines(handler.source)}
${pause}lab.crash("${service}")
lab.restart("${service}")
lab.wait_ready("${service}")
${renderAwaitItemLines(list, service)}`
  addCheck(draft, name, `${name}_keeps_items`, body)
  const text = `Create an item: \`${service}\` stores it as a row in \`${name}\`.`
  return { show: handler.file, next: { text, request: postItem(handler.source), view: 'database' } }
}
