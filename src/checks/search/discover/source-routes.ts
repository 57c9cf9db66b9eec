import { containerPath, getCopyRules } from '../../../contract/container.ts'
import { getFileText, type Files } from '../../../contract/files.ts'
import type { LabService } from '../../../contract/lab.ts'
import { FORM, JSON_TYPE, type Node, type Operation } from './operations.ts'

/**
 * Guesses a service's routes from the text of its Python files. Each guess is tried on the running service, so a wrong
 * one costs only a request.
 */
export interface Source {
  path: string
  text: string
}

const MAX_FILE = 200_000
const NOT_SERVED = /(^|\/)(tests?|checks|migrations|alembic|\.?venv|site-packages)\//

export const listPythonSources = (files: Files, service: LabService): Source[] =>
  Object.keys(files)
    .filter((path) => path.endsWith('.py') && !NOT_SERVED.test(path))
    .filter((path) => getCopyRules(service).some((copied) => containerPath(copied, path) !== null))
    .sort()
    .map((path) => ({ path, text: (getFileText(files, path) ?? '').slice(0, MAX_FILE).replaceAll(/^[ \t]*#.*/gm, '') }))

const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!)

/** `@app.get("/items")` and `@blueprint.route("/items", methods=["POST"])` */
const DECORATOR =
  /^[ \t]*@(\w+)\.(route|api_route|get|post|put|patch|delete)\(\s*(?:path=)?["']([^"'\n]*)["']([^\n]*)/gm
/** Flask-RESTful's `api.add_resource(Items, "/items")` */
const RESOURCE = /\.add_resource\(\s*(\w+),\s*["']([^"'\n]*)["']/g
/** Django's `path("items/", views.items)`, and Django REST framework's `router.register("items", Items)` */
const DJANGO = /\b(path|register)\(\s*r?["']([^"'\n]*)["'],\s*(?:\w+\.)*(\w+)/g
const FIELD = /\b(?:data|payload|body|json|form|POST|get_json\(\))(?:\[|\.get\()["'](\w+)["']/g
const ARGUMENT = /\b(?:args|GET|query_params)\[["'](\w+)["']/g
const NUMBER = /(^|_)(id|count|quantity|qty|amount|price|number|age|year|total|seconds)$/

export function guessRoutes(sources: Source[], origin: string): Operation[] {
  const whole = sources.map(({ text }) => text).join('\n')
  const routes = sources.flatMap((source) => [
    ...decorated(source, whole),
    ...[...source.text.matchAll(RESOURCE)].flatMap(([, name, path]) => ofView(path!, definitionOf(name!, whole))),
    ...(/(^|\/)urls\.py$/.test(source.path) ? ofDjango(source, sources, whole) : []),
  ])
  const operations = routes.map((route) => operationOf(route, origin))
  return [...new Map(operations.map((one) => [`${one.method} ${one.path}`, one])).values()]
}

interface Route {
  method: string
  path: string
  /** The code that handles it. */
  code: string
}

function decorated({ path: file, text }: Source, whole: string): Route[] {
  return [...text.matchAll(DECORATOR)].flatMap(({ 1: owner, 2: verb, 3: path, 4: rest, index }) => {
    const full = prefixOf(owner!, file, text, whole) + path
    const code = blockAt(text.slice(index).replace(/^[^]*?^(?=[ \t]*(async def|def|class) )/m, ''))
    if (code.trimStart().startsWith('class ')) return ofView(full, code)
    const listed = all(rest!.toUpperCase(), /["'](GET|POST|PUT|PATCH|DELETE)["']/g)
    const methods = verb!.endsWith('route') ? (listed.length > 0 ? listed : ['GET']) : [verb!.toUpperCase()]
    return methods.map((method) => ({ method, path: full, code }))
  })
}

/** What a blueprint or a router is given where it is made, and where it is registered. */
function prefixOf(owner: string, file: string, text: string, whole: string): string {
  const prefixIn = (code = ''): string | undefined =>
    /prefix\s*=\s*["']([^"'\n]*)["']/.exec(code)?.[1]?.replace(/\/$/, '')
  const making = new RegExp(`\\b${owner}\\s*=\\s*(Blueprint|APIRouter)\\(([^)]{0,300})`)
  const [, kind, made] = making.exec(text) ?? making.exec(whole) ?? []
  const module = /(\w+)\.py$/.exec(file)?.[1]
  const calls = all(whole, /\.(?:register_blueprint|include_router)\(\s*([^)]{0,300})/g)
  const named = (name: string) => calls.find((call) => call.split(/[\s,]/)[0] === name)
  const added = prefixIn(named(`${module}.${owner}`) ?? named(owner) ?? named(`${module}_${owner}`))
  return kind === 'Blueprint' ? (added ?? prefixIn(made) ?? '') : (added ?? '') + (prefixIn(made) ?? '')
}

/** The prefixes of all the includes that lead to a urls.py. */
function includedAt(file: string, sources: Source[]): string {
  const others = sources.filter(({ path }) => path !== file)
  for (const { path, text } of others)
    for (const [, prefix, module] of text.matchAll(/\bpath\(\s*["']([^"'\n]*)["'],\s*include\([\s(]*["']?([\w.]+)/g))
      if (`/${file}`.endsWith(`/${module!.replaceAll('.', '/')}.py`)) return includedAt(path, others) + prefix
  return ''
}

function ofDjango({ path: file, text }: Source, sources: Source[], whole: string): Route[] {
  const own = includedAt(file, sources)
  const ofRouter = /\bpath\(\s*["']([^"'\n]*)["'],\s*include\(\s*\w*router\.urls/.exec(text)?.[1] ?? ''
  return [...text.matchAll(DJANGO)].flatMap(([, call, path, view]) => {
    if (view === 'include' || view === 'urls') return []
    const name = view === 'as_view' ? all(text.slice(text.indexOf(path!)), /(\w+)\.as_view/g)[0] : view
    const code = definitionOf(name ?? '', whole)
    if (call === 'path') return ofView(`/${own}${path}`, code)
    const list = `/${own}${ofRouter}${path}/`
    const routes = [`POST ${list}`, `GET ${list}`, `GET ${list}<id>/`].map((route) => route.split(' '))
    return routes.map(([method, full]) => ({ method: method!, path: full!, code }))
  })
}

/** The methods of a class, or those that a function's code mentions. */
function ofView(path: string, code: string): Route[] {
  const methods = new Set([
    ...all(code, /\bdef (get|post|put|patch|delete)\(/g).map((method) => method.toUpperCase()),
    ...all(code, /(?:["']|\.|require_)(GET|POST|PUT|PATCH|DELETE)\b/g),
    ...(/Create\w*View/.test(code) ? ['POST'] : []),
  ])
  if (!/\bdef post\(|require_POST/.test(code)) methods.add('GET')
  return [...methods].map((method) => ({ method, path, code }))
}

/** A function or a class, with its decorators. */
function definitionOf(name: string, whole: string): string {
  const match = new RegExp(`^((?:@.*\\n){0,5})(?:async def|def|class) ${name}\\b`, 'm').exec(whole)
  return match ? match[1] + blockAt(whole.slice(match.index + match[1]!.length)) : ''
}

/** The first line, and the lines that are indented below it. */
function blockAt(text: string): string {
  const [first = '', ...rest] = text.split('\n', 200)
  const depth = first.search(/\S/)
  const end = rest.findIndex((line) => line.search(/\S/) >= 0 && line.search(/\S/) <= depth && !/^\s*\)/.test(line))
  return [first, ...(end < 0 ? rest : rest.slice(0, end))].join('\n')
}

function operationOf({ method, path, code }: Route, origin: string): Operation {
  const schemaOf = (name: string): Node =>
    NUMBER.test(name) || new RegExp(`\\b(int|float)\\(\\w+(\\.\\w+)?(\\[|\\.get\\()["']${name}["']`).test(code)
      ? { type: 'integer' }
      : {}
  const parameters = all(code, ARGUMENT).map((name) => ({ name, place: 'query', schema: schemaOf(name) }))
  const template = path.replaceAll(/<(?:(\w+):)?(\w+)>|\{(\w+)(?::\w+)?\}/g, (_, type, flask, other) => {
    const name = String(flask ?? other)
    parameters.push({ name, place: 'path', schema: type === 'int' ? { type: 'integer' } : {} })
    return `{${name}}`
  })
  const required = [...new Set(all(code, FIELD))]
  const schema = { required, properties: Object.fromEntries(required.map((name) => [name, schemaOf(name)])) }
  const type = /\brequest\.(form|POST)\b/.test(code) ? FORM : JSON_TYPE
  const body = method === 'GET' || method === 'DELETE' ? null : { type, schema }
  return {
    method,
    origin,
    path: template.replace(/^\/*/, '/').replaceAll(/\s/g, ''),
    parameters,
    body,
    description: null,
  }
}
