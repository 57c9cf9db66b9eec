import { kubectlLine } from '../../contract/kubectl.ts'
import { formatLabCall, listLabArguments, quotePython, rewriteJsonAsPython } from '../../lib/python-codegen.ts'
import { SECOND } from '../../lib/time.ts'
import { requestLine, type ActOfType } from './acts.ts'
import type { DrawableValue } from './drawn-values.ts'
import { writeLabClaim } from './lab-claims.ts'
import { HELPERS, indentLines } from './python.ts'
import { END_UNLESS_ACCEPTED, writeResponseClaim, type Exchange, type ResponseClaim } from './response-claims.ts'
import type { Send, Step } from './steps.ts'
import { Variables } from './variables.ts'

/** All that a check is written from. */
export interface Recipe {
  /** The function's name, without `test_`. */
  name: string
  title: string
  steps: readonly Step[]
  drawn?: readonly DrawableValue[]
  /** Keys whose values differ from run to run, besides those that look like ids and times. */
  varying?: readonly string[]
}

const POINTS = 2
/** Between two functions. */
const BETWEEN = '\n\n\n'

const isTest = (part: string): boolean => part.startsWith('def test_')

/** [E47] Writes a pytest file with a check for each recipe. */
export function writeCheck(...recipes: Recipe[]): string {
  const tests = recipes.map(writeFunction)
  const code = tests.join('').replaceAll(/""".*"""/g, '')
  const helpers = Object.entries(HELPERS).flatMap(([name, text]) => (code.includes(`${name}(`) ? text : []))
  const modules = ['json', 're'].filter((name) => new RegExp(`[ ({]${name}\\.\\w+\\(`).test(code + helpers.join('')))
  const imports = modules.map((name) => `import ${name}\n`).join('')
  return [`${imports}${imports && '\n'}from faultline.lab import Lab\n`, ...tests, ...helpers].join('\n\n')
}

/** Makes a written check one of a lesson's, with points and a hint. It loses its control, which the starter would pass. */
export const markForLesson = (text: string, name: string, hint: string): string =>
  text
    .split(BETWEEN)
    .filter((part, i, parts) => !isTest(part) || i === parts.findIndex(isTest))
    .join(BETWEEN)
    .replace(/\n?$/, '\n')
    .replace(/^from faultline\.lab/m, 'import pytest\n$&')
    .replace(
      /^def test_\w+/m,
      () => `@pytest.mark.points(${POINTS})\n@pytest.mark.hint(${quotePython(hint)})\ndef test_${name}`,
    )

function writeFunction({ name, title, steps, drawn = [], varying = [] }: Recipe): string {
  const variables = new Variables(drawn, varying)
  const script = new Script(variables, steps).write(steps)
  const draws = drawn.length > 0 ? [...variables.listDraws(), ''] : []
  const body = indentLines([`""${quotePython(title)}""`, ...draws, ...script()])
  return `def test_${name}(lab: Lab${drawn.length > 0 ? ', draw' : ''}):\n${body.join('\n').trimEnd()}\n`
}

/** The lines of a step. They are asked for last, because a request's lines depend on what later ones take from it. */
type Lines = () => string[]

class Script {
  readonly #variables: Variables
  readonly #steps: readonly Step[]
  /** The variables of the faults that the check clears, by their ids. */
  readonly #faults = new Map<string, string>()

  constructor(variables: Variables, steps: readonly Step[]) {
    this.#variables = variables
    this.#steps = steps
  }

  write(steps: readonly Step[]): Lines {
    const parts = steps.map((step): Lines => {
      if (step.type === 'http') return this.#send(step)
      if (step.type === 'crash-points') return this.#crashPoints(step)
      const lines = this.#act(step)
      return () => lines
    })
    return () => parts.flatMap((part) => part())
  }

  #act(step: Exclude<Step, { type: 'http' | 'crash-points' }>): string[] {
    switch (step.type) {
      case 'arm':
        return [this.#arm(step)]
      case 'clear':
        return this.#faults.has(step.id) ? [`${this.#faults.get(step.id)}.clear()`] : []
      case 'kubectl':
        return [`lab.kubectl(${quotePython(kubectlLine(step.args).replace(/^kubectl /, ''))})`]
      case 'publish':
        return [formatPublish(step)]
      case 'sleep':
        return [`lab.sleep(${Number((step.time / SECOND).toFixed(3))})`]
      case 'ready':
        return [`lab.wait_ready(${quotePython(step.process)})`]
      case 'start':
        return ['started = lab.now']
      case 'claim':
        return writeLabClaim(step.claim)
      case 'python':
        return [step.line]
      default:
        return [`lab.${step.type}(${quotePython(step.process)})`]
    }
  }

  #arm(step: ActOfType<'arm'>): string {
    const [{ type, ...parameters }, { from, ...scope }] = [step.spec, step.scope]
    const call = `lab.arm(${[quotePython(type), ...listKeywords({ ...parameters, from_: from, ...scope })].join(', ')})`
    const later = this.#steps.slice(this.#steps.indexOf(step) + 1)
    if (!later.some((one) => one.type === 'clear' && one.id === step.id)) return call
    this.#faults.set(step.id, this.#variables.freeName('fault'))
    return `${this.#faults.get(step.id)} = ${call}`
  }

  #crashPoints({ service, during, after }: Extract<Step, { type: 'crash-points' }>): Lines {
    const [inner, outer] = [this.write(during), this.write(after)]
    return () => [
      `for point in lab.crash_points(${quotePython(service)}):`,
      ...indentLines(['with point:', ...indentLines(inner()), ...outer()]),
    ]
  }

  #send(send: Send): Lines {
    const { request, times, outcomes, claims } = send
    const variables = this.#variables
    const writer = variables.writerFor(send)
    const timeout = request.timeout === undefined ? [] : [`timeout=${request.timeout / 1000}`]
    const copies = [`method=${quotePython(request.method)}`, `times=${times}`, ...timeout]
    const call =
      times === 1
        ? formatLabCall(request, writer, timeout)
        : send.isInTurn
          ? `[${formatLabCall(request, writer, timeout)} for _ in range(${times})]`
          : `lab.burst(${[...listLabArguments(request, writer), ...copies].join(', ')})`
    const what = writer.inside(requestLine(request))
    const exchange: Exchange = { what, outcomes, expect: (value) => variables.expect(value, send) }
    const judging = dropWeaker(claims).flatMap((claim) => writeResponseClaim(claim, exchange))
    variables.offer(send)
    return () => {
      const taken = variables.listTaken(send)
      if (judging.length + taken.length === 0) return [call]
      const guard = taken.length > 0 ? writeGuard(send, exchange) : []
      return [`${times > 1 ? 'responses' : 'response'} = ${call}`, ...judging, ...guard, ...taken, '']
    }
  }
}

/** A claim adds nothing after one of its own kind, nor does `served` after `succeeds`. */
const dropWeaker = (claims: readonly ResponseClaim[]): ResponseClaim[] =>
  claims.filter(
    ({ kind }, i) =>
      !claims.slice(0, i).some((one) => one.kind === kind || (one.kind === 'succeeds' && kind === 'served')),
  )

/** An error response has no id to take, and a KeyError would tell a learner nothing. */
function writeGuard({ claims, mayFail }: Send, exchange: Exchange): string[] {
  if (claims.some(({ kind }) => ['same', 'promises', 'succeeds'].includes(kind))) return []
  return mayFail ? END_UNLESS_ACCEPTED : writeResponseClaim({ kind: 'succeeds' }, exchange)
}

/** Keyword arguments, without those that are undefined. */
const listKeywords = (given: object): string[] =>
  Object.entries(given).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${rewriteJsonAsPython(JSON.stringify([value]))!.slice(1, -1)}`,
  )

function formatPublish({ process, message }: ActOfType<'publish'>): string {
  const { channel, body, key, routing, partition } = message
  const json = rewriteJsonAsPython(body)
  const headers = message.headers.length > 0 ? Object.fromEntries(message.headers) : undefined
  const given = [quotePython(process), quotePython(channel), json === null ? quotePython(body) : `json=${json}`]
  return `lab.publish(${[...given, ...listKeywords({ key: key ?? undefined, routing, partition, headers })].join(', ')})`
}
