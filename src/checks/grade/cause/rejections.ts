import { findClosestName } from '../../../lib/closest-name.ts'
import { ofKind, type ObservationOf } from './observations.ts'
import {
  createFinding,
  requestText,
  getCallStatus,
  type Call,
  type CauseFinding,
  type FailureContext,
} from './failure-context.ts'
import { placeText, type Line, type Sources } from './learner-sources.ts'

const ROUTES = 8
const DECORATOR = /^\s*(@?)([\w.]+)\.(get|post|put|patch|delete)\(["']([^"']*)["']/

/** [G43] Why the framework rejected a request, or a handler's result; undefined if it did not. */
export function diagnoseRejection(scene: FailureContext, call: Call): CauseFinding | undefined {
  const observed = scene.observedFor(call)
  const rejection = ofKind(observed, 'unrouted', 'invalid', 'unfit').at(-1)
  if (!rejection || getCallStatus(call) < 400) return undefined
  // A rejected request gets a 500 only if the project's handler of that error has failed, which is the cause then.
  if (rejection.kind !== 'unfit' && getCallStatus(call) >= 500) return undefined
  if (rejection.kind === 'unrouted') return unrouted(scene, call, rejection)
  const { sources } = scene
  const fields = rejection.errors.flatMap((error) => declarations(scene, error.field))
  if (rejection.kind === 'invalid') {
    const handler = sources.at(rejection)
    const where = handler ? `, so the handler at ${placeText(handler)} did not run` : ''
    const head = handler ? [handler, sources.line(handler.file, handler.line + 1)] : []
    const isWrong = call === scene.call && !scene.isStatusWanted && fields.length > 0
    return {
      ...createFinding(`${requestText(call)} failed validation${where}. ${errorsText(rejection)}`, [
        ...fields,
        ...head,
      ]),
      ...(isWrong && { mistake: `field ${placeText(fields[0]!)}` }),
    }
  }
  const returned = ofKind(observed, 'return').findLast((one) => isHandler(scene, one))
  const [line, first] = returned ? [sources.at(returned), sources.at({ ...returned, line: returned.first })] : []
  const isImplicit = returned?.value === 'None' && line !== undefined && !/^\s*return\b/.test(line.text)
  const what = isImplicit
    ? `\`${returned.name}\` ended at ${placeText(line)} without a \`return\`, and \`None\``
    : line
      ? `What ${placeText(line)} returned`
      : `The result of ${requestText(call)}`
  return {
    ...createFinding(`${what} does not match the response model. ${errorsText(rejection)}`, [line, first, ...fields]),
    // The starter's own handler may be a stub.
    ...(!(line && /^\s*(pass|\.\.\.|return None)\s*(#|$)/.test(line.text)) && {
      mistake: `response ${line ? placeText(line) : call.request.to}`,
    }),
  }
}

/** Whether a function has the decorator of a route. */
export const isHandler = ({ sources }: FailureContext, one: ObservationOf<'return' | 'escape'>): boolean =>
  /^\s*@[\w.]+\.(get|post|put|patch|delete|head|route|api_route)\(/.test(
    sources.at({ ...one, line: one.first })?.text ?? '',
  )

const errorsText = ({ errors }: ObservationOf<'invalid' | 'unfit'>): string =>
  errors.map(({ field, message, input }) => `\`${field.join('.')}\`: ${message} (got \`${input}\`).`).join(' ')

/** Where the learner has declared a field or a parameter, if there is only one such line. */
function declarations({ sources }: FailureContext, field: string[]): Line[] {
  const name = field.length > 1 ? field.at(-1)! : ''
  if (!/^[a-z_]\w*$/i.test(name)) return []
  const declares = new RegExp(`(^\\s*|[(,]\\s*)${name}: `)
  const lines = sources.written((text) => declares.test(text)).filter(({ file }) => file.endsWith('.py'))
  return lines.length === 1 ? lines : []
}

function unrouted(
  { sources, isStatusWanted }: FailureContext,
  call: Call,
  rejection: ObservationOf<'unrouted'>,
): CauseFinding {
  const { process, routes } = rejection
  const path = call.request.path.split('?')[0]!
  const steps = path.split('/')
  // A route's path with this request's values for its parameters.
  const filled = (pattern: string): string =>
    pattern
      .split('/')
      .map((step, i) => (step.startsWith('{') ? (steps[i] ?? step) : step))
      .join('/')
  const paths = routes.map((route) => filled(route.path))
  const misspelt = routes.filter(({ methods }) => methods.includes(call.request.method)).map((one) => filled(one.path))
  const near = [paths.includes(path) ? path : null, findClosestName(path, misspelt)]
  const closest = routes.filter((_, i) => near.includes(paths[i]!))
  const names = [...new Set([...closest, ...routes])].map((one) => `\`${one.methods.join(', ')} ${one.path}\``)
  const more = names.length > ROUTES ? ` and ${names.length - ROUTES} more` : ''
  const has = names.length === 0 ? 'It has no routes.' : `It has ${names.slice(0, ROUTES).join(', ')}${more}.`
  const lines = closest.flatMap((route) => sources.at({ process, ...route }) ?? [])
  // A route that is merely missing is what the lesson is about. So is /v2 beside /v1.
  const isMisspelt = near[1] !== null && near[1]!.replace(/\d/g, '') !== path.replace(/\d/g, '')
  const wrong = closest.find((route) => {
    const line = sources.at({ process, ...route })
    if (!line || !sources.isNew(line)) return false
    if (filled(route.path) !== path) return isMisspelt
    return sources.hadText(line.file, `.${call.request.method.toLowerCase()}("${route.path}"`)
  })
  const missing = `${sources.serviceOf(process)} has no route for ${requestText(call)}`
  const declared = wrong ? undefined : declaration(sources, call, rejection, (pattern) => filled(pattern) === path)
  if (declared)
    return {
      ...createFinding(`${missing}, although ${placeText(declared.line)} declares it. ${declared.question} ${has}`, [
        declared.line,
      ]),
      ...(!isStatusWanted && { mistake: `route ${placeText(declared.line)}` }),
    }
  return {
    ...createFinding(`${missing}. ${has}`, lines.slice(0, 3)),
    ...(wrong && !isStatusWanted && { mistake: `route ${wrong.file}:${wrong.line}` }),
  }
}

/** Where the learner has written the route that the app lacks, and what may keep it from the app. */
function declaration(
  sources: Sources,
  { request }: Call,
  { process, routes }: ObservationOf<'unrouted'>,
  fits: (pattern: string) => boolean,
): { line: Line; question: string } | undefined {
  const known = routes.flatMap((route) => sources.at({ process, ...route }) ?? [])
  const folderOf = ({ file }: Line): string => file.split('/')[0]!
  const prefixes = sources.written((text) => /\bprefix=["']/.test(text))
  for (const line of sources.written((text) => DECORATOR.test(text))) {
    const [, at, owner, method, path] = DECORATOR.exec(line.text) ?? []
    if (method?.toUpperCase() !== request.method || (!at && /^\s/.test(line.text))) continue
    if (known.length > 0 && !known.some((one) => folderOf(one) === folderOf(line))) continue
    const prefix = /\bprefix=["']([^"']*)/.exec(prefixes.find(({ file }) => file === line.file)?.text ?? '')?.[1] ?? ''
    if (!fits(path!) && !fits(prefix + path!)) continue
    if (!at) return { line, question: 'The decorator is missing its `@`.' }
    const isKnown = known.some((one) => placeText(one) === placeText(line))
    return {
      line,
      question: isKnown ? 'Is its prefix correct?' : `Is \`${owner}\` the running app, or one of its routers?`,
    }
  }
  return undefined
}
