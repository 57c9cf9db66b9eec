import { KUBECTL_VERBS } from '../../contract/kubectl.ts'
import type { SavedFault, SavedRequest } from '../../contract/lesson.ts'
import type { CallPattern, Condition, ConditionOf, FaultPattern, Outcome } from '../../contract/lesson-steps.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { findBySlug, slug } from './slug.ts'

/** The names that a condition can use. */
export interface ConditionTargets {
  faults: SavedFault[]
  requests: SavedRequest[]
  /** The services of the lab. */
  services: string[]
  files: string[]
  /** The names of the checks' functions. */
  checks: string[]
}

/** Thrown for an invalid condition: what is wrong, and what to write instead. */
export class WrongCondition extends Error {
  readonly help: string
  constructor(message: string, help: string) {
    super(message)
    this.help = help
  }
}

type Subject = 'fault' | 'request' | 'service' | 'message' | 'file' | 'check' | ClusterSubject
type ClusterSubject = 'kubectl' | 'deployment' | 'pod'

/** Examples of each kind, for the help. */
const FORMS: Record<Subject, string> = {
  fault: '`fault NAME is active`, or `is cleared`',
  request:
    '`request NAME gets 200`, `gets 5xx`, `gets 200 with {"paid": true}` or `gets no response`, each also with `within 1s` or `after 3s`',
  service: '`service NAME returns 503`, `logs "TEXT"`, `is ready`, `crashes`, `stops` or `restarts`',
  message: '`message CHANNEL is sent`, `delivered`, `acknowledged` or `dead-lettered`',
  file: '`file PATH is edited`',
  check: '`check test_NAME passes`, or `checks pass`',
  kubectl: '`kubectl WORDS succeeds`, or `fails`',
  deployment: '`deployment NAME is rolled out`, or `stalls`',
  pod: '`pod WORKLOAD is CrashLoopBackOff` or another status, `is ready`, `is unready` or `restarts`',
}
const SUBJECTS = Object.keys(FORMS) as Subject[]

/** Verbs without their endings. If a condition has no verb, the first one of its subject applies. */
const VERBS: Record<Exclude<Subject, 'request' | 'service' | ClusterSubject>, Record<string, string>> = {
  fault: { active: 'armed', inject: 'armed', arm: 'armed', clear: 'cleared' },
  message: {
    sent: 'sent',
    send: 'sent',
    deliver: 'delivered',
    acknowledg: 'acknowledged',
    'dead-letter': 'dead-lettered',
  },
  file: { edit: 'edited', change: 'edited', chang: 'edited' },
  check: { pass: 'passed' },
}
const LIFE: Record<string, ConditionOf<'service'>['is']> = {
  ready: 'ready',
  crash: 'crashed',
  stop: 'stopped',
  stopp: 'stopped',
  restart: 'restarted',
}
const ANSWERS = ['get', 'return', 'answer', 'respond']
const FILLERS = ['is', 'are', 'was', 'has', 'been', 'a', 'an', 'the', 'with', 'it']

const stem = (word: string): string => word.toLowerCase().replace(/(es|ed|(?<!s)s)$/, '')
const isWord = (word: string): boolean => !FILLERS.includes(word.toLowerCase())

/** Finding the names in a condition takes quadratic time. */
const MAX_LENGTH = 500

/**
 * Parses a line such as `request show-an-order gets 200 within 1s while fault slow-payments`. `about`: the request to
 * use if the line names nothing, as in `gets 500`. Throws a WrongCondition.
 */
export function readCondition(text: string, targets: ConditionTargets, about?: SavedRequest): Condition {
  if (text.length > MAX_LENGTH)
    throw new WrongCondition(`this condition has more than ${MAX_LENGTH} characters`, 'Write several `when:` lines.')
  const { rest, literal } = takeLiteral(text)
  const [said = '', ...whiles] = wordsOf(rest)
    .join(' ')
    .replace(/[.,;]$/, '')
    .split(/ while /i)
  const condition = withLiteral(readMain(said, targets, about), literal)
  if (whiles.length === 0) return condition
  const active = whiles
    .flatMap((clause) => clause.split(/ and /i))
    .map((clause) => {
      const { name, rest } = take(
        wordsOf(clause.replace(/^fault[\s:]+/i, '')),
        targets.faults.map((fault) => fault.name),
        'fault',
      )
      if (rest.filter(isWord).some((word) => VERBS.fault[stem(word)] !== 'armed')) throw wrongRest(rest, 'fault')
      return faultPattern(
        targets.faults.find((fault) => fault.name === name)!,
        targets.faults,
      )
    })
  return { ...condition, while: active }
}

/** Takes out the text after `logs`, or the JSON that a response must contain, because their words mean nothing here. */
function takeLiteral(text: string): { rest: string; literal?: string } {
  const logged = /(?<= logs )(["'“`])(.+)["'”`]/.exec(text)
  const json = logged ? null : /(?<=\s)`?([{[].*[}\]])`?(?=[\s.,;]|$)/.exec(text)
  const found = logged ?? json
  return found ? { rest: text.replace(found[0], ' '), literal: found.at(-1)! } : { rest: text }
}

function withLiteral(condition: Condition, literal: string | undefined): Condition {
  if (condition.on === 'log' && literal === undefined)
    throw new WrongCondition('`logs` needs a text in quotes', 'Write `service orders logs "payment failed"`.')
  if (literal === undefined) return condition
  if (condition.on === 'log') return { ...condition, text: literal }
  if (condition.on !== 'call' || condition.gets.status === 'none')
    throw new WrongCondition(`only a response can contain \`${literal}\``, `Write ${FORMS.request}.`)
  try {
    return { ...condition, gets: { ...condition.gets, body: JSON.parse(literal) as unknown } }
  } catch {
    throw new WrongCondition(`\`${literal}\` is not JSON`, 'Put names and strings in double quotes: `{"paid": true}`.')
  }
}

const wordsOf = (text: string): string[] => text.split(/\s+/).filter((word) => word !== '')

function readMain(text: string, targets: ConditionTargets, about?: SavedRequest): Condition {
  // Also accepts the form of live links: fault:slow-payments.
  const words = wordsOf(text.replace(/^(\w+):/, '$1 ').replace(/^all /i, ''))
  const [first = '', ...rest] = words
  const subject = SUBJECTS.find((one) => one === first.toLowerCase() || `${one}s` === first.toLowerCase())
  if (subject !== undefined) return readers[subject](rest, targets)
  if (about !== undefined && (isAnswer(first) || stem(first) === 'fail' || !isWord(first)))
    return { on: 'call', to: callPattern(about, targets.requests), gets: outcomeOf(words, 'request') }
  if (targets.services.includes(first)) return readers.service(words, targets)
  const near = findClosestName(first, SUBJECTS)
  throw new WrongCondition(
    `\`${text}\` is not a condition`,
    `${near === null ? '' : `Did you mean \`${near}\`? `}Conditions: ${Object.values(FORMS).join('; ')}.`,
  )
}

const isAnswer = (word: string): boolean => ANSWERS.includes(stem(word))

const readers: Record<Subject, (words: string[], targets: ConditionTargets) => Condition> = {
  fault(words, { faults }) {
    const { name, rest } = take(
      words,
      faults.map((fault) => fault.name),
      'fault',
    )
    return {
      on: 'fault',
      is: verb(rest, 'fault') as 'armed',
      fault: faultPattern(
        faults.find((fault) => fault.name === name)!,
        faults,
      ),
    }
  },
  request(words, { requests }) {
    const { name, rest } = take(
      words,
      requests.map((request) => request.name),
      'request',
    )
    return {
      on: 'call',
      to: callPattern(
        requests.find((request) => request.name === name)!,
        requests,
      ),
      gets: outcomeOf(rest, 'request'),
    }
  },
  service(words, { services }) {
    const { name, rest } = take(words, services, 'service')
    const [first = ''] = rest.filter(isWord)
    if (rest.join(' ').toLowerCase() === 'logs') return { on: 'log', service: name, text: '' }
    if (first.toLowerCase() === 'logs') throw wrongRest(rest, 'service')
    const is = LIFE[stem(first)]
    if (is !== undefined && rest.filter(isWord).length === 1) return { on: 'service', service: name, is }
    return { on: 'call', to: { service: name }, gets: outcomeOf(rest, 'service') }
  },
  message(words) {
    const [channel, ...rest] = words[0]?.toLowerCase() === 'in' ? words.slice(1) : words
    if (channel === undefined)
      throw new WrongCondition(
        '`message` needs a channel',
        `Write ${FORMS.message}: CHANNEL is a topic, exchange, queue, stream or subject.`,
      )
    return { on: 'message', channel, is: verb(rest, 'message') as 'sent' }
  },
  file(words, { files }) {
    const { name, rest } = take(words, files, 'file')
    verb(rest, 'file')
    return { on: 'file', path: name }
  },
  check(words, { checks }) {
    if (words.filter(isWord).every((word) => stem(word) === 'pass' || stem(word) === 'all'))
      return { on: 'check', name: null }
    const { name, rest } = take(words, checks, 'check')
    verb(rest, 'check')
    return { on: 'check', name }
  },
  kubectl(words) {
    const outcome = words.at(-1) ?? ''
    if (!KUBECTL_VERBS.includes(words[0] ?? '') || !['succeeds', 'fails'].includes(outcome))
      throw wrongRest(words, 'kubectl')
    return { on: 'kubectl', words: words.slice(0, -1), succeeds: outcome === 'succeeds' }
  },
  deployment([deployment = '', ...rest]) {
    const said = rest.filter(isWord).join(' ')
    if (said !== 'rolled out' && said !== 'stalls') throw wrongRest(rest, 'deployment')
    return { on: 'rollout', deployment, is: said === 'stalls' ? 'stalled' : 'complete' }
  },
  pod([workload = '', ...rest]) {
    const said = rest.filter(isWord).join(' ')
    if (!/^(ready|unready|restarts|[A-Z][\w:/]+)$/.test(said)) throw wrongRest(rest, 'pod')
    return { on: 'pod', workload, status: said === 'restarts' ? 'restarted' : said }
  },
}

/** Finds the name that a text means. Throws a WrongCondition. */
export const findNamed = (text: string, names: readonly string[], kind: Subject): string => {
  const { name, rest } = take(wordsOf(text), names, kind)
  if (rest.length > 0)
    throw new WrongCondition(`there is no ${kind} ${text}`, `There are: ${formatCodeList(names.map(slug))}.`)
  return name
}

/**
 * Takes a name from the front of the words. It may be written as in links, in lower case with dashes, or as in the
 * frontmatter.
 */
function take(words: string[], names: readonly string[], kind: Subject): { name: string; rest: string[] } {
  for (let length = words.length; length > 0; length--) {
    const written = words.slice(0, length).join(' ')
    const name =
      names.find((one) => one === written) ?? (slug(written) === '' ? undefined : findBySlug(slug(written), names))
    if (name !== undefined) return { name, rest: words.slice(length) }
  }
  const isLinked = kind === 'fault' || kind === 'request'
  const all = names.map((name) => (isLinked ? slug(name) : name))
  const near = findClosestName(words[0] ?? '', all)
  throw new WrongCondition(
    words.length === 0 ? `\`${kind}\` names none` : `there is no ${kind} ${words[0]}`,
    `${near === null ? '' : `Did you mean \`${near}\`? `}${all.length === 0 ? `This lesson has no ${kind}s` : `There are: ${formatCodeList(all)}`}.`,
  )
}

function verb(rest: string[], subject: keyof typeof VERBS): string {
  const verbs = VERBS[subject]
  const [first, ...more] = rest.filter(isWord)
  const found = first === undefined ? Object.values(verbs)[0] : (verbs[first.toLowerCase()] ?? verbs[stem(first)])
  if (found === undefined || more.length > 0) throw wrongRest(rest, subject)
  return found
}

const wrongRest = (rest: string[], subject: Subject): WrongCondition =>
  new WrongCondition(`\`${rest.join(' ')}\` is not a valid condition for a ${subject}`, `Write ${FORMS[subject]}.`)

/** Parses `gets 200 within 1s`, `returns 5xx`, `gets no response` or `fails after 3s`. */
function outcomeOf(words: string[], subject: 'request' | 'service'): Outcome {
  const text = words.filter(isWord).join(' ').toLowerCase()
  const match =
    /^(?:(?<verb>[a-z]+)\b)?\s*(?<what>no (?:response|answer)|response|answer|[1-5](?:\d\d|xx))?\s*(?<limits>(?:(?:within|after) .*)?)$/.exec(
      text,
    )
  const { verb: said = '', what = '', limits = '' } = match?.groups ?? {}
  const fails = stem(said) === 'fail'
  if (match === null || (said !== '' && !fails && !isAnswer(said)) || (fails && what !== ''))
    throw wrongRest(words, subject)
  const status = fails || what.startsWith('no ') ? 'none' : /^\d/.test(what) ? what : 'any'
  return { status, ...limitsOf(limits, words, subject) }
}

const UNITS: Record<string, number> = {
  ms: 1,
  s: 1000,
  sec: 1000,
  second: 1000,
  seconds: 1000,
  min: 60_000,
  minute: 60_000,
  minutes: 60_000,
}

/** Parses `3s` or `1.5 minutes` into ms. */
export function readDuration(text: string): number | null {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(text.toLowerCase()) ?? []
  return Object.hasOwn(UNITS, unit) ? Number(number) * UNITS[unit]! : null
}

function limitsOf(text: string, words: string[], subject: Subject): Pick<Outcome, 'within' | 'after'> {
  const limits: Pick<Outcome, 'within' | 'after'> = {}
  const left = text.replace(/(within|after) ([\d.]+ ?[a-z]+)\b/g, (whole, which: 'within' | 'after', time: string) => {
    const ms = readDuration(time)
    if (ms === null) return whole
    limits[which] = ms
    return ''
  })
  if (/[^\s]/.test(left.replaceAll(' and ', ''))) throw wrongRest(words, subject)
  return limits
}

/** Uses only as many parameters as are needed to tell the fault from the lesson's others. */
function faultPattern(fault: SavedFault, all: SavedFault[]): FaultPattern {
  const isOnly = all.filter(({ spec }) => spec.type === fault.spec.type).length === 1
  const { from, to } = fault.scope
  return {
    spec: isOnly ? ({ type: fault.spec.type } as FaultPattern['spec']) : fault.spec,
    ...(from === undefined ? {} : { from }),
    ...(to === undefined ? {} : { to }),
  }
}

/** Uses the body and the headers only where they tell the request from the lesson's others. */
function callPattern(request: SavedRequest, all: SavedRequest[]): CallPattern {
  const { method, url, body } = request
  const { hostname, pathname, search } = new URL(url)
  const alike = all.filter((other) => other.method === method && other.url === url)
  const [own = {}, ...twins] = [request, ...alike.filter((other) => other.body === body)].map(({ headers }) =>
    Object.fromEntries(headers.map(([name, value]) => [name.toLowerCase(), value])),
  )
  const telling = twins.flatMap(Object.keys).filter((name) => twins.some((twin) => twin[name] !== own[name]))
  return {
    service: hostname,
    method,
    path: pathname + search,
    ...(alike.length > 1 && { body }),
    ...(telling.length > 0 && { headers: Object.fromEntries(telling.map((name) => [name, own[name] ?? ''])) }),
  }
}
