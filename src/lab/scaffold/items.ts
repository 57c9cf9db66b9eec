import type { SavedRequest } from '../../contract/lesson.ts'
import type { Draft } from './draft.ts'
import { getBlockStatements, maskStringsAndComments, splitStatements, type Statement } from './edit/python.ts'
import { insertLines, splice } from './edit/text.ts'
import {
  addModule,
  importInto,
  modulesNamed,
  resolveProgramPath,
  setUpInEntry,
  usesModule,
  type Program,
} from './program.ts'

/**
 * All starter code is about one resource, the item. A service has one function through which each new item passes, and
 * each addition puts one line into it: store the item, publish it, send it on. That is why additions combine.
 */

export const ITEM_MODEL = `class Item(BaseModel):
    id: str = Field(default_factory=lambda: uuid4().hex[:8])
    name: str`

export const IN_MEMORY = `# Kept in memory, so a restart loses them.
ITEMS: dict[str, dict] = {}`
export const KEEP = 'ITEMS[item["id"]] = item'
const LIST = 'return list(ITEMS.values())'

export const listRoute = (app: string, path: string): string => `@${app}.get("${path}")
async def list_items() -> list[dict]:
    ${LIST}`

export const createRoute = (app: string, path: string): string => `@${app}.post("${path}", status_code=201)
async def create_item(new: Item) -> dict:
    item = new.model_dump()
    ${KEEP}
    return item`

const itemsModule = (path: string): string => `"""An example resource. Each new item passes through create_item."""

from uuid import uuid4

from fastapi import APIRouter
from pydantic import BaseModel, Field

router = APIRouter()

${IN_MEMORY}


${ITEM_MODEL}


${createRoute('router', path)}


${listRoute('router', path)}
`

/** The function through which a service's items pass. */
export interface Handler {
  file: string
  /** A POST to this address leads to a call of the function; null in a consumer whose producer is unknown. */
  source: string | null
  /** A GET of this address lists the service's items. */
  list: string
}

/** The name of the variable that tells a consumer where its producer lists its items. */
export const SOURCE_VARIABLE = 'PRODUCER_ITEMS_URL'

export const postItem = (url: string): SavedRequest => ({
  name: 'Create an item',
  method: 'POST',
  url,
  headers: [['content-type', 'application/json']],
  body: '{"name": "teapot"}',
})

interface StarterHandler {
  body: Statement[]
  /** The route of an API's function; null for a consumer's. */
  path: string | null
}

/** Recognises the function of the starter code, also after the learner has added to it. */
function findIn(text: string): StarterHandler | null {
  const statements = splitStatements(text)
  const at = statements.findIndex(({ code }) =>
    /^async def (create_item\(new: Item|handle_item\(item: dict)\b/.test(code),
  )
  const body = at < 0 ? [] : getBlockStatements(statements, at)
  if (body.length === 0) return null
  if (statements[at]!.code.includes('handle_item')) return { body, path: null }
  const decorator = statements[at - 1]
  const path = decorator && /^@\w+\.post\("([\w/-]+)"/.exec(text.slice(decorator.start, decorator.end))?.[1]
  const isStarter = body.some(({ code }) => code === 'item = new.model_dump()') && endsWithReturn(body)
  return path && isStarter ? { body, path } : null
}

const endsWithReturn = (body: readonly Statement[]): boolean =>
  /^return\b/.test(body.at(-1)!.code) && body.at(-1)!.indent === body[0]!.indent

export function findHandler(draft: Draft, program: Program): Handler | null {
  const modules = modulesNamed(program, 'items')
    .filter((module) => !program.isShared || usesModule(draft, program, module))
    .map((module) => resolveProgramPath(program, `${module}.py`))
  for (const file of [program.entry ?? [], modules].flat()) {
    const found = findIn(draft.text(file))
    if (found === null) continue
    const list = program.url + (found.path ?? '/items')
    const producer = program.service.environment[SOURCE_VARIABLE]
    return { file, list, source: found.path === null ? sourceBehind(draft, producer) : list }
  }
  return null
}

/** Follows a chain of consumers back to the API at its start. */
function sourceBehind(draft: Draft, given: string | undefined): string | null {
  let url = given
  for (const _ of draft.services) {
    const host = URL.parse(url ?? '')?.hostname
    url = draft.services.find(({ name }) => name === host)?.environment[SOURCE_VARIABLE] ?? url
  }
  return url !== undefined && /^http:\/\/[\w.:/-]+$/.test(url) ? url : null
}

/** Returns the service's handler. A FastAPI service without one gets a module with the example resource. */
export function ensureHandler(draft: Draft, program: Program): Handler {
  const found = findHandler(draft, program)
  if (found !== null) return found
  // The service may have items of its own, or a route such as /{name} that /items would hide.
  const path = /["']\/(items\b|\{)/.test(program.sources) ? '/example/items' : '/items'
  const module = addModule(draft, program, 'items', itemsModule(path))
  setUpInEntry(draft, program, module, (app) => `${app}.include_router(${module}.router)`)
  return { file: resolveProgramPath(program, `${module}.py`), list: program.url + path, source: program.url + path }
}

/** Adds `await module.call(item)` to the handler: as its last step, or with `first` before the other additions. */
export function addStep(draft: Draft, program: Program, { file }: Handler, call: string, first = false): void {
  const text = draft.text(file)
  const { body } = findIn(text)!
  const { indent } = body[0]!
  const step = body.find((one) => one.indent === indent && /^await \w+\.\w+\(item\)$/.test(one.code))
  const end = endsWithReturn(body) ? body.at(-1)!.start : body.at(-1)!.end
  draft.files[file] = insertLines(text, first && step ? step.start : end, `${indent}await ${call}(item)`)
  importInto(draft, program, file, call.split('.')[0]!)
}

/** The fields that the learner has added to `Item`. */
export function ownFields(draft: Draft, { file }: Handler): string[] {
  const statements = splitStatements(draft.text(file))
  const at = statements.findIndex(({ code }) => code.startsWith('class Item('))
  const fields = (at < 0 ? [] : getBlockStatements(statements, at)).flatMap(
    ({ code }) => /^\w+(?=: *\S)/.exec(code) ?? [],
  )
  return fields.filter((field) => field !== 'id' && field !== 'name')
}

/** Whether the items are still kept by the starter's three lines, and by nothing else. */
export function isInMemory(draft: Draft, { file }: Handler): boolean {
  const text = draft.text(file).replaceAll('\r\n', '\n')
  return (
    [`${IN_MEMORY}\n`, KEEP, LIST].every((part) => text.includes(part)) &&
    maskStringsAndComments(text).match(/\bITEMS\b/g)?.length === 3
  )
}

/** Replaces those three lines with calls of a database module. */
export function moveToDatabase(draft: Draft, program: Program, { file }: Handler, module: string): void {
  const text = draft.text(file)
  const [comment, declaration] = IN_MEMORY.split('\n') as [string, string]
  const from = text.slice(0, text.indexOf(comment)).trimEnd().length
  draft.files[file] = splice(text, from, text.indexOf(declaration) + declaration.length, '')
    .replace(KEEP, `await ${module}.save(item)`)
    .replace(LIST, `return await ${module}.load_all()`)
  importInto(draft, program, file, module)
}
