import { isJsonType, parseRequestJson, requestLine, type Act, type ActOfType } from '../../checks/generate/acts.ts'
import { kubectlLine } from '../../contract/kubectl.ts'
import type { Lesson, SavedFault, SavedRequest } from '../../contract/lesson.ts'
import { slug } from '../../course/lesson/slug.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { withBlock, withEntry, withInline, type InsertResult } from '../editing/edit-text.ts'

/** A lesson.md with the requests and faults that it has. */
export interface LessonMarkdown extends Pick<Lesson, 'requests' | 'faults'> {
  source: string
  /** Counted from the end of the frontmatter. */
  cursor?: number | undefined
  /** Describes a fault, as the lab's panels do. */
  faultName(fault: Omit<SavedFault, 'name'>): string
}

/** Names and titles stay text in Markdown. */
const escaped = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>&~]/g, '\\$&')

const sorted = (value: object): string => JSON.stringify(Object.entries(value).sort())

const sameness = (request: Omit<SavedRequest, 'name'>): string =>
  JSON.stringify([
    request.method,
    request.url,
    parseRequestJson(request) ?? request.body,
    request.headers,
    request.times ?? 1,
  ])

/** Saves a request in the frontmatter. */
export function withRequest(source: string, request: SavedRequest): string {
  const { name, method, url, body, timeout, times = 1 } = request
  const json = parseRequestJson(request)
  const headers = request.headers.filter((header) => json === undefined || !isJsonType(header))
  return withEntry(source, 'requests', {
    name,
    ...(method !== 'GET' && { method }),
    url,
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(json ? { json } : body !== '' && { body }),
    ...(timeout !== undefined && { timeout }),
    ...(times > 1 && { times }),
  })
}

/** Finds the lesson's saved requests and faults, and adds those that it lacks to the frontmatter. */
class Saved {
  source: string
  readonly #text: LessonMarkdown
  readonly #requests: SavedRequest[]
  readonly #faults: SavedFault[]

  constructor(text: LessonMarkdown) {
    this.source = text.source
    this.#text = text
    this.#requests = [...text.requests]
    this.#faults = [...text.faults]
  }

  request({ request, times }: ActOfType<'http'>): string {
    const known = this.#requests.find((one) => sameness(one) === sameness({ ...request, times }))
    if (known) return known.name
    const name = freeName(`${requestLine(request)}${times > 1 ? `, ${times} at once` : ''}`, this.#requests)
    this.#requests.push({ ...request, name, times })
    this.source = withRequest(this.source, { ...request, name, times })
    return name
  }

  fault({ spec, scope }: ActOfType<'arm'>): string {
    const known = this.#faults.find((one) => sorted(one.spec) === sorted(spec) && sorted(one.scope) === sorted(scope))
    if (known) return known.name
    const fault = { name: freeName(this.#text.faultName({ spec, scope }), this.#faults), spec, scope }
    this.#faults.push(fault)
    this.source = withEntry(this.source, 'faults', fault)
    return fault.name
  }
}

function freeName(wanted: string, taken: readonly { name: string }[]): string {
  let name = wanted
  for (let number = 2; taken.some((one) => slug(one.name) === slug(name)); number++) name = `${wanted} (${number})`
  return name
}

/** One act in a lesson's words. `when`: the condition that it has happened. */
interface Step {
  link?: string
  sentence: string
  when?: string
}

const formatLink = (words: string, target: string): string =>
  `[${escaped(words)}](<${target.replaceAll(/[<>%&\\\n\r]/g, encodeURIComponent)}>)`

/** A verb that tells `faultline check` what the learner does. */
const byHand = (verb: string, ...words: string[]): string =>
  formatLink(verb, `do:${[verb, ...words.map(shellQuote)].join(' ')}`)

const PAST = { crash: 'crashes', stop: 'stops', restart: 'restarts' }

function stepsOf(acts: readonly Act[], saved: Saved): Step[] {
  /** The names of the active faults, by their ids. */
  const active = new Map<string, string>()
  const linkTo = (kind: string, name: string): string => `[${escaped(name)}](${kind}:${slug(name)})`
  return acts.flatMap((act): Step | [] => {
    switch (act.type) {
      case 'http': {
        const name = saved.request(act)
        const link = linkTo('request', name)
        const status = Math.max(0, ...act.outcomes.map((outcome) => outcome.status))
        const [gets, expected] = status ? [`gets ${status}`, `status ${status}`] : ['gets no response', 'no response']
        const during = [...active.values()].map((fault) => ` while fault ${slug(fault)} is active`).join('')
        if (act.outcomes.length === 0) return { link, sentence: `Send ${link}.` }
        const sentence = `Send ${link}, and expect ${expected}${act.times > 1 ? ' at least once' : ''}.`
        return { link, sentence, when: `request ${slug(name)} ${gets}${during}` }
      }
      case 'arm': {
        const name = saved.fault(act)
        const link = linkTo('fault', name)
        active.set(act.id, name)
        return { link, sentence: `Inject the fault ${link}.`, when: `fault ${slug(name)} is active` }
      }
      case 'clear': {
        const name = active.get(act.id)
        active.delete(act.id)
        if (name === undefined) return []
        return { sentence: `Clear the fault ${linkTo('fault', name)}.`, when: `fault ${slug(name)} is cleared` }
      }
      case 'kubectl': {
        const line = kubectlLine(act.args)
        const link = formatLink(line, line.replace(/^kubectl /, 'kubectl:'))
        return { link, sentence: `Run ${link}.` }
      }
      case 'publish': {
        const { channel, body } = act.message
        const sentence = `In [the Bus panel](panel:bus), ${byHand('publish', act.process, channel, body)} ${escaped(body)} to ${escaped(channel)}.`
        return { sentence, ...(/^\S+$/.test(channel) && { when: `message ${channel} is sent` }) }
      }
      default: {
        const sentence = `On the map, ${byHand(act.type, act.process)} ${escaped(act.process)}.`
        return { sentence, when: `service ${act.process.replace(/-\d+$/, '')} ${PAST[act.type]}` }
      }
    }
  })
}

/** [AU8] Adds a link for each request, fault and kubectl command. Returns null if the acts have none. */
export function withLinks(text: LessonMarkdown, acts: readonly Act[]): InsertResult | null {
  const saved = new Saved(text)
  const links = new Set(stepsOf(acts, saved).flatMap(({ link }) => link ?? []))
  return links.size === 0 ? null : withInline(saved.source, [...links].join(', '), text.cursor)
}

export const formatExercise = (title: string, when: readonly string[], body: string): string =>
  [`::: exercise ${escaped(title)}`, ...when.map((line) => `when: ${line}`), '', body, ':::'].join('\n')

/** [AU8] Adds an exercise that is ticked off once the learner has done the same, with the same results. */
export function withExercise(
  text: LessonMarkdown,
  acts: readonly Act[],
  title: string,
  after: string[] = [],
): InsertResult {
  const saved = new Saved(text)
  const steps = stepsOf(acts, saved)
  const body = steps.map(({ sentence }, i) => (steps.length > 1 ? `${i + 1}. ${sentence}` : sentence)).join('\n')
  const blocks = [formatExercise(title, [...new Set(steps.flatMap(({ when }) => when ?? []))], body), ...after]
  return withBlock(saved.source, blocks.join('\n\n'), text.cursor)
}
