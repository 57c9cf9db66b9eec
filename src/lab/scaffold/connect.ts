import type { AddChoice, NextStep } from '../../contract/scaffold.ts'
import { freeName, type Draft } from './draft.ts'
import { addDependency, addVariable, type Condition } from './edit/compose.ts'
import { indented } from './edit/text.ts'
import { addStep, ensureHandler, type Handler } from './items.ts'
import { requirePackages } from './packages.ts'
import {
  addModule,
  formatImportLine,
  locateProgram,
  listServicesSharingEntry,
  setUpInEntry,
  type Program,
} from './program.ts'

/** Changes the draft. Returns the file to open, and what to try. */
export type Recipe = (draft: Draft, choice: AddChoice) => { show: string; next: NextStep }

export const identifier = (name: string): string => name.toLowerCase().replaceAll(/\W/g, '_')

/** Gives a service the address of another in a new variable, and makes it wait for that one. Returns the variable. */
export function linkService(draft: Draft, program: Program, to: Link): string {
  const variable = freeName(
    `${identifier(to.name).toUpperCase()}_${to.suffix ?? 'URL'}`,
    (name) => Object.hasOwn(program.service.environment, name) || new RegExp(`\\b${name}\\b`).test(program.sources),
  )
  for (const service of listServicesSharingEntry(draft, program))
    draft.editService(service, (text) =>
      addDependency(addVariable(text, service, variable, to.address), service, to.name, to.until ?? 'service_healthy'),
    )
  return variable
}

export interface Link {
  name: string
  address: string
  /** How the variable's name ends; URL by default. */
  suffix?: string
  until?: Condition
}

/** The parts of a module that keeps a connection open and hands each item to it. */
export interface Client {
  /** The module's name and docstring, and the name of its function. */
  module: string
  about: string
  action: string
  packages: string[]
  /** Imports from the standard library besides `os`, and from packages. */
  standard: string[]
  imports: string[]
  /** Constants and helpers. `ADDRESS` is defined before them. */
  definitions: string
  /** The name and type of the connection, and the context manager that opens it. */
  variable: string
  type: string
  open: string
  /** The statements that send `item`. */
  send: string
}

/** Sorts imports as isort does: `import x` before `from x import y`. */
export const sortedImports = (lines: readonly string[]): string =>
  [...new Set(lines)]
    .sort((a, b) => Number(a.startsWith('from')) - Number(b.startsWith('from')) || (a < b ? -1 : 1))
    .join('\n')

const LIFESPAN_IMPORTS = ['from collections.abc import AsyncGenerator', 'from contextlib import asynccontextmanager']

function headOf(client: Client, variable: string, standard: string[], imports: string[]): string {
  return `"""${client.about}"""

${sortedImports(['import os', ...client.standard, ...standard])}

${sortedImports([...client.imports, ...imports])}

ADDRESS = os.environ["${variable}"]
${client.definitions}`.trimEnd()
}

const asyncModule = (client: Client, variable: string): string =>
  `${headOf(client, variable, LIFESPAN_IMPORTS, ['from fastapi import APIRouter, FastAPI'])}


${client.variable}: ${client.type}


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
    """Stay connected for as long as the service runs."""
    global ${client.variable}
    async with ${client.open} as ${client.variable}:
        yield


router = APIRouter(lifespan=lifespan)


async def ${client.action}(item: dict) -> None:
${indented(client.send, '    ')}
`

const blockingModule = (client: Client, variable: string): string =>
  `${headOf(client, variable, ['import asyncio'], [])}


async def ${client.action}_async(item: dict) -> None:
    async with ${client.open} as ${client.variable}:
${indented(client.send, '        ')}


def ${client.action}(item: dict) -> None:
    """For code without an event loop. Each call opens a connection."""
    asyncio.run(${client.action}_async(item))
`

/** Says which lines a service that is not built on FastAPI needs, besides the import of a module. */
export function noteLines(draft: Draft, program: Program, module: string, ...lines: string[]): void {
  const reason = `\`${program.service.name}\` is not a FastAPI service, so its code was not changed.`
  const code = [formatImportLine(program, module), ...lines].join('\n\n')
  draft.note(`${reason} Add these lines to ${program.entry ?? 'it'}:`, code)
}

export function noteCall(draft: Draft, program: Program, module: string, action: string): void {
  noteLines(draft, program, module, `# Wherever you need it:\n${module}.${action}({"id": "1", "name": "teapot"})`)
}

/** Makes a service hand each new item to another. Returns its handler, or null if the learner has lines to add. */
export function connectClient(draft: Draft, service: string, to: Link, client: Client): Handler | null {
  const program = locateProgram(draft, service)
  const variable = linkService(draft, program, to)
  requirePackages(draft, program, client.packages)
  if (!program.isFastApi) {
    noteCall(draft, program, addModule(draft, program, client.module, blockingModule(client, variable)), client.action)
    return null
  }
  const handler = ensureHandler(draft, program)
  const module = addModule(draft, program, client.module, asyncModule(client, variable))
  const isSetUp = setUpInEntry(draft, program, module, (app) => `${app}.include_router(${module}.router)`)
  addStep(draft, program, handler, `${module}.${client.action}`)
  return isSetUp ? handler : null
}

/** Writes a check that shows the new connection at work. `body` is the function's docstring and statements. */
export function addCheck(draft: Draft, name: string, test: string, body: string): void {
  const stem = freeName(`checks/test_${identifier(name)}`, (path) => draft.has(`${path}.py`))
  draft.files[`${stem}.py`] = `def test_${identifier(test)}(lab) -> None:\n${indented(body, '    ')}\n`
}

/** The first lines of most checks. */
export const renderCreateItemLines = (url: string): string => `response = lab.post("${url}", json={"name": "teapot"})
assert response.status == 201, f"got {response.status}, expected 201"`

/** The lines of a check that wait until the created item is listed. */
export const renderAwaitItemLines = (url: string, service: string): string => `item_id = response.json()["id"]
arrived = lab.wait(lambda: item_id in lab.get("${url}").text)
assert arrived, f"${service} does not list item {item_id}"`
