import { kubectlLine } from '../../contract/kubectl.ts'
import { isRecord } from '../../lib/is-record.ts'
import { quotePython } from '../../lib/python-codegen.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { isJsonType, parseJsonContainer, parseRequestJson, requestLine, type Act, type ActOfType } from './acts.ts'
import type { DrawableValue } from './drawn-values.ts'
import { Variables } from './variables.ts'

export interface CheckMetadata {
  /** The function's name, without `test_`. */
  name: string
  title: string
  hint: string
  /** A request that was held up must not take much longer than it did. */
  limitsTime: boolean
}

/** How closely a check follows the recording. */
export interface Fidelity {
  /** It waits as long between two acts as the author did. */
  pauses: boolean
  /** It compares the fields of JSON responses, and not only those that repeat a drawn value. */
  fields: boolean
  drawn: readonly DrawableValue[]
  /** Earlier acts that it repeats first, without judging their responses. */
  setUp: readonly Act[]
}

const POINTS = 2
const WIDTH = 100

const FIELDS = `def fields(response, names):
    """Returns these fields of a JSON object. The response may have others too."""
    body = response.json()
    return {name: body.get(name) for name in names} if isinstance(body, dict) else body
`

/** What a service chooses by itself, so that a correct solution may choose something else. */
const isChosen = (key: string, value: unknown): boolean =>
  /(^|_)(id|token)$|Id$/.test(key) ||
  /\d{4}-\d\d-\d\d[T ]\d\d|[\da-f]{8}-[\da-f]{4}-|[\da-f]{16}/.test(JSON.stringify(value))

/** Computing takes no virtual time, so such a response has waited for something. */
export const isHeldUp = (act: Act): boolean =>
  act.type === 'http' &&
  act.times === 1 &&
  act.outcomes.some(({ status, elapsed }) => status > 0 && elapsed > 0.2 * SECOND)

/** The markers that make a test function a check of a lesson. */
export const formatCheckMarkers = (hint: string): string =>
  `@pytest.mark.points(${POINTS})\n@pytest.mark.hint(${quotePython(hint)})\n`

/** [AU9] Writes a pytest check that repeats the acts, and expects the responses that they got. */
export function writeCheck(acts: readonly Act[], about: CheckMetadata, fidelity: Fidelity): string {
  const { name, title, hint, limitsTime } = about
  const all = [...fidelity.setUp, ...acts].sort((a, b) => a.seq - b.seq)
  const { lines, comparesFields } = new Script(all, { ...fidelity, limitsTime })
  const body = [`""${quotePython(title)}""`, ...lines].map((line) => (line === '' ? '\n' : `    ${line}\n`)).join('')
  const test = `${formatCheckMarkers(hint)}def test_${name}(lab: Lab${fidelity.drawn.length > 0 ? ', draw' : ''}):\n${body}`
  return ['import pytest\nfrom faultline.lab import Lab\n', ...(comparesFields ? [FIELDS] : []), test].join('\n\n')
}

class Script {
  readonly lines: string[] = []
  comparesFields = false
  readonly #acts: readonly Act[]
  readonly #fidelity: Fidelity & Pick<CheckMetadata, 'limitsTime'>
  readonly #variables = new Variables()
  /** The active faults by their ids: the variable of each, if the check clears it. */
  readonly #faults = new Map<string, string | undefined>()

  constructor(acts: readonly Act[], fidelity: Fidelity & Pick<CheckMetadata, 'limitsTime'>) {
    this.#acts = acts
    this.#fidelity = fidelity
    for (const { key, value, draw } of fidelity.drawn) this.lines.push(`${this.#variables.bind(key, value)} = ${draw}`)
    let [now, isApart] = [acts[0]?.at ?? 0, fidelity.drawn.length > 0]
    for (const act of acts) {
      if (isApart) this.lines.push('')
      const pause = Math.round((act.at - now) / SECOND)
      if (fidelity.pauses && pause > 0) this.lines.push(`lab.sleep(${pause})`)
      this.#write(act)
      isApart = act.type === 'http'
      now = act.at + (act.type === 'http' ? longestOf(act) : 0)
    }
  }

  #write(act: Act): void {
    const python = (value: unknown): string => this.#variables.python(value)
    switch (act.type) {
      case 'http':
        return this.#send(act)
      case 'arm': {
        const [{ type, ...parameters }, { from, ...scope }] = [act.spec, act.scope]
        const given = Object.entries({ ...parameters, from_: from, ...scope }).filter(([, one]) => one !== undefined)
        const literal = (value: unknown): string => new Variables().python(value)
        const call = `lab.arm(${[quotePython(type), ...given.map(([key, one]) => `${key}=${literal(one)}`)].join(', ')})`
        const isCleared = this.#after(act).some((later) => later.type === 'clear' && later.id === act.id)
        const variable = isCleared ? this.#variables.freeName('fault') : undefined
        this.#faults.set(act.id, variable)
        return this.#add(variable ? `${variable} = ${call}` : call)
      }
      case 'clear': {
        const variable = this.#faults.get(act.id)
        this.#faults.delete(act.id)
        return variable === undefined ? undefined : this.#add(`${variable}.clear()`)
      }
      case 'kubectl':
        return this.#add(`lab.kubectl(${quotePython(kubectlLine(act.args).replace(/^kubectl /, ''))})`)
      case 'publish': {
        const { channel, body, key, routing, partition, headers } = act.message
        const json = parseJsonContainer(body)
        const named = { json, key: key ?? undefined, routing, partition, headers: headersOf(headers) }
        const given = Object.entries(named).flatMap(([name, one]) =>
          one === undefined ? [] : `${name}=${python(one)}`,
        )
        const first = [act.process, channel, ...(json ? [] : [body])].map(quotePython)
        return this.#add(`lab.publish(${[...first, ...given].join(', ')})`)
      }
      default:
        this.#add(`lab.${act.type}(${quotePython(act.process)})`)
        if (act.type === 'restart') this.#add(`lab.wait_ready(${quotePython(act.process)})`)
    }
  }

  #send(act: ActOfType<'http'>): void {
    const { request, times, outcomes } = act
    const variables = this.#variables
    const json = parseRequestJson(request)
    const headers = request.headers.filter((header) => json === undefined || !isJsonType(header))
    const pairs = headers.map(([name, value]) => `${quotePython(name)}: ${variables.text(value)}`)
    const given = [
      variables.text(request.url),
      ...(json ? [`json=${variables.python(json)}`] : request.body === '' ? [] : [`body=${quotePython(request.body)}`]),
      ...(pairs.length > 0 ? [`headers={${pairs.join(', ')}}`] : []),
    ].join(', ')
    const [what, method] = [variables.inText(requestLine(request)), quotePython(request.method)]
    if (times > 1 && this.#fidelity.setUp.includes(act))
      return this.#add(`lab.burst(${given}, method=${method}, times=${times})`)
    if (times > 1) {
      const counts = [...Map.groupBy(outcomes, ({ status }) => status)].sort(([a], [b]) => a - b)
      this.#add(`responses = lab.burst(${given}, method=${method}, times=${times})`)
      this.#add('statuses = sorted(response.status for response in responses)')
      this.#add(`expected = ${counts.map(([status, some]) => `[${status}] * ${some.length}`).join(' + ')}`)
      return this.#assert('statuses == expected', `${what} got {statuses}, expected {expected}`)
    }
    const hasMethod =
      /^(POST|PUT|PATCH|DELETE)$/.test(request.method) || (request.method === 'GET' && request.body === '')
    this.#add(`response = lab.${hasMethod ? `${request.method.toLowerCase()}(` : `request(${method}, `}${given})`)
    const { status, body, elapsed } = outcomes[0]!
    const isJudged = !this.#fidelity.setUp.includes(act)
    if (isJudged)
      this.#assert(
        `response.status == ${status}`,
        `${what} got {response.summary}, expected ${status || 'no response'}`,
      )
    if (this.#fidelity.limitsTime && isJudged && isHeldUp(act)) {
      const most = Math.ceil(2 * (elapsed / SECOND + 0.1)) / 2
      this.#assert(`response.elapsed <= ${most}`, `${what} took {response.elapsed:.2f} s, expected at most ${most} s`)
    }
    // The words of an error are the learner's own.
    const response = parseJsonContainer(body)
    if (status < 400 && response !== undefined) this.#compare(act, response, what)
  }

  #compare(act: ActOfType<'http'>, response: object, what: string): void {
    const variables = this.#variables
    const isJudged = !this.#fidelity.setUp.includes(act)
    const message = `${what} returned {response.text}, expected {expected}`
    if (!isRecord(response)) {
      if (!isJudged || !this.#fidelity.fields || isChosen('', response)) return
      this.#add(`expected = ${variables.python(response)}`)
      return this.#assert('response.json() == expected', message)
    }
    const entries = Object.entries(response)
    const isKnown = ([key, value]: [string, unknown]): boolean =>
      variables.nameOf(value, key) !== undefined ||
      (this.#fidelity.fields && (!isChosen(key, value) || mentions(act, value)))
    const compared = entries.filter(isKnown)
    if (isJudged && compared.length > 0) {
      this.comparesFields = true
      this.#add(`expected = ${variables.python(Object.fromEntries(compared))}`)
      this.#assert('fields(response, expected) == expected', message)
    }
    for (const [key, value] of entries) {
      const isPassedOn = isChosen(key, value) && this.#after(act).some((later) => mentions(later, value))
      if (!isPassedOn || compared.some(([other]) => other === key)) continue
      const name = variables.bind(key, value as string | number, key === 'id' ? 'created_id' : key)
      this.#add(`${name} = response.json()[${quotePython(key)}]`)
    }
  }

  #after = (act: Act): readonly Act[] => this.#acts.slice(this.#acts.indexOf(act) + 1)

  #add(...lines: string[]): void {
    this.lines.push(...lines)
  }

  #assert(condition: string, message: string): void {
    const line = `assert ${condition}, f"${message}"`
    if (line.length + 4 <= WIDTH) this.#add(line)
    else this.#add(`assert ${condition}, (`, `    f"${message}"`, ')')
  }
}

const longestOf = ({ outcomes }: ActOfType<'http'>): Ns => Math.max(0, ...outcomes.map(({ elapsed }) => elapsed))

const headersOf = (pairs: [string, string][]): object | undefined =>
  pairs.length > 0 ? Object.fromEntries(pairs) : undefined

/** Whether a request has this id or token in its path, its headers or its body. */
function mentions(act: Act, value: unknown): boolean {
  if (act.type !== 'http' || (typeof value !== 'string' && typeof value !== 'number')) return false
  const { url, headers, body } = act.request
  const words = [url.replace(/^\w+:\/\/[^/]*/, ''), ...headers.map(([, text]) => text)].join(' ').split(/[/?=& ]/)
  return words.includes(String(value)) || (typeof value === 'string' && body.includes(quotePython(value)))
}
