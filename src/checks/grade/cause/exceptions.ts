import type { Finding } from '../../../contract/grade.ts'
import { NETWORK_EXCEPTIONS, findLearnerLines, quoteAsCode, extractExceptionType } from './library-exceptions.ts'
import { ofKind, type ObservationOf } from './observations.ts'
import { extractTracebacks } from './printed-tracebacks.ts'
import {
  createFinding,
  belongsToCall,
  getEventOrigin,
  getCallStatus,
  type CauseFinding,
  type Origin,
  type FailureContext,
} from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'
import type { Ns } from '../../../lib/time.ts'
import { groupBy } from '../../../lib/group-by.ts'

interface Raised extends Origin {
  process: string
  t: Ns
  type: string
  /** With its type: "KeyError: 'total'". */
  message: string
  /** The learner's lines that it passed, innermost first. */
  lines: Line[]
  variables: Finding['variables']
  /**
   * `task`: it ended a task, which prints nothing. `swallowed`: by a clause that catches everything. `caught`: on
   * purpose, and printed or on the way to a server error.
   */
  fate: 'raised' | 'task' | 'swallowed' | 'caught'
  /** Set if a clause has caught it, even if it counts as `raised` because that clause catches everything. */
  wasHandled?: boolean
  /** The clause that caught it, and what ran next. */
  handler?: Line[]
  /** A sentence about the exception before or after it in a chain, with its line. */
  chained?: { text: string; line: Line }
}

/** No program means to raise these, whatever its input. */
const TYPOS = /^(NameError|UnboundLocalError|ImportError|ModuleNotFoundError|SyntaxError|IndentationError)$/
/** These come from the code, not from the network or a fault. */
const SLIPS = /^(AttributeError|TypeError|ProgrammingError|Undefined(Column|Table|Function)(Error)?|RecursionError)$/
const CATCHES_ALL = /^\s*except(\s+(Base)?Exception\b|:)/

const isHandled = ({ fate }: Raised): boolean => fate === 'swallowed' || fate === 'caught'
const isSlip = ({ type }: Pick<Raised, 'type'>): boolean => TYPOS.test(type) || SLIPS.test(type)

/**
 * [G41] The exception that explains a failure best. Of several, that is the earliest: the others follow from it.
 * `isIntended`: the program has caught it on purpose.
 */
export function diagnoseException(scene: FailureContext): { finding: CauseFinding; isIntended: boolean } | undefined {
  const printed = printedIn(scene)
  const observed = observedIn(scene, printed)
  const keyOf = ({ type, lines }: Raised): string => `${type} ${placeText(lines[0]!)}`
  // The log does not show that the program has caught an exception and printed it itself.
  const caught = new Set(
    observed.filter(({ fate, wasHandled }) => fate === 'caught' || (fate === 'raised' && wasHandled)).map(keyOf),
  )
  const all = [...observed, ...printed.filter((one) => one.lines.length > 0 && !caught.has(keyOf(one)))]
  const rank = (one: Raised): number =>
    (scene.concerns(one) ? 0 : 2) +
    (isSlip(one) ? 0 : 3) +
    (one.fate === 'caught' ? 10 : one.fate === 'swallowed' && !TYPOS.test(one.type) ? 4 : 0)
  const [best] = all
    .filter((one) => scene.concerns(one) || !isHandled(one) || isSlip(one) || one.type === 'KeyError')
    .filter((one) => !isProvoked(scene, one))
    .toSorted((a, b) => rank(a) - rank(b) || a.seq - b.seq)
  if (!best) return undefined
  const { type, message, lines, variables, fate, handler = [], chained } = best
  const place = placeText(lines[0]!)
  const service = scene.sources.serviceOf(best.process)
  const when = scene.concerns(best) || scene.isMeanwhile(best) ? '' : 'Outside this request, '
  const then = isHandled(best) ? ', and caught it' : fate === 'task' ? ', which ended its task' : ''
  const finding = createFinding(
    `${when}${service} raised an exception at ${place}${then}: ${quoteAsCode(message)}${chained ? `. ${chained.text}.` : ''}`,
    [lines[0], lines.find((line) => scene.sources.isNew(line)), ...handler, chained?.line],
  )
  const { variables: named } = createFinding('', lines.slice(0, 1), variables)
  const origins = scene.sources.isNew(lines[0]!) || isSlip(best) ? assignments(scene, best, named) : []
  const at = { process: best.process, file: lines[0]!.file, line: lines[0]!.line, t: best.t }
  // No response leads to these, so the debugger would not find them by itself.
  const isSilent = fate === 'task' || (fate === 'swallowed' && scene.concerns(best) && !scene.isStatusExpected)
  const whole = {
    ...createFinding(finding.text, [...finding.code, ...origins]),
    variables: named,
    ...(isSilent && { debug: { seq: Math.min(best.seq, scene.log.length - 1), at } }),
    ...(isMistake(scene, best) && { mistake: `${type} ${place}` }),
  }
  return { finding: whole, isIntended: fate === 'caught' }
}

/**
 * [G62] Whether the check has asked for an exception, with a fault or with bad input, and has found no fault with what
 * became of it.
 */
function isProvoked(scene: FailureContext, one: Raised): boolean {
  if (TYPOS.test(one.type) || one.fate === 'task') return false
  if (scene.call && scene.concerns(one) && !scene.isStatusWanted) return false
  if (one.fate === 'caught') return true
  if (!scene.isDisturbed || isSlip(one) || one.type === 'KeyError') return false
  return one.fate === 'swallowed' || one.wasHandled === true || (one.conn !== undefined && !scene.concerns(one))
}

/** [G45] The lesson's own lines may raise because a feature is missing, and any line because of a fault. */
function isMistake(scene: FailureContext, one: Raised): boolean {
  const { sources } = scene
  if (one.fate === 'caught') return false
  if (TYPOS.test(one.type)) return true
  if (NETWORK_EXCEPTIONS.test(one.type)) return false
  if (/^\s*(raise|assert)\b|raise_for_status/.test(one.lines[0]!.text)) return false
  const isHarmful = scene.call && getCallStatus(scene.call) >= 500 && scene.concerns(one) && !scene.isStatusWanted
  if (one.fate === 'swallowed' && (!isHarmful || scene.isDisturbed || !isSlip(one))) return false
  if (isSlip(one)) return one.lines.some((line) => sources.isNew(line))
  const blamed = isHarmful ? one.lines : one.lines.slice(0, 1)
  return blamed.some((line) => sources.isNew(line)) && scene.concerns(one) && !scene.isDisturbed
}

/** The lines that last gave a value to the variables that are `None`, because that is where it went wrong. */
function assignments({ sources, observations }: FailureContext, one: Raised, variables: Finding['variables']): Line[] {
  const names = variables.filter(([, value]) => value === 'None').map(([name]) => name)
  if (names.length === 0) return []
  const before = ofKind(observations, 'line')
    .filter(({ process, conn, seq }) => process === one.process && conn === one.conn && seq <= one.seq)
    .flatMap((ran) => sources.at(ran) ?? [])
  return names.flatMap((name) => before.findLast(({ text }) => text.trimStart().startsWith(`${name} = `)) ?? [])
}

function printedIn(scene: FailureContext): Raised[] {
  return extractTracebacks(scene.log).map(({ event, exception: text, frames }) => ({
    ...getEventOrigin(event),
    process: event.process,
    t: event.t,
    type: extractExceptionType(text),
    message: text,
    lines: findLearnerLines(scene, event.process, frames).toReversed(),
    variables: [],
    fate: 'raised',
  }))
}

/** An exception, whatever has become of it. */
type Life = Omit<Raised, 'fate'> & { fate: Raised['fate'] | null; context: number }

/** Leaves out the exceptions that a program raises or catches on purpose, unless a server error follows. */
function observedIn(scene: FailureContext, printed: Raised[]): Raised[] {
  const groups = groupBy(ofKind(scene.observations, 'raise', 'escape'), (one) => `${one.process} ${one.number}`)
  const lives = new Map<string, Life>()
  for (const [key, group] of groups) {
    const life = lifeOf(scene, group, printed)
    if (life) lives.set(key, life)
  }
  for (const later of [...lives.values()].toReversed()) {
    const first = lives.get(`${later.process} ${later.context}`)
    if (first && (later.fate === 'raised' || later.fate === 'task')) chain(scene, first, later)
  }
  return [...lives.values()].flatMap(({ fate, ...life }) => (fate ? [{ ...life, fate }] : []))
}

/** [G41] An exception in `finally` or `except` takes the place of the first, unless that was caught by its name. */
function chain({ sources }: FailureContext, first: Life, later: Life): void {
  const clause = later.lines
    .flatMap((line) => [line, ...sources.blocksAround(line)])
    .find(({ text }) => /^\s*(except|finally)\b/.test(text))
  const [from, to] = [first.lines[0]!, later.lines[0]!]
  later.chained = { text: `Before that, ${placeText(from)} had raised ${quoteAsCode(first.message)}`, line: from }
  if (clause && /^\s*except/.test(clause.text) && !CATCHES_ALL.test(clause.text)) return
  first.fate = later.fate
  first.handler = []
  first.chained = { text: `Then ${placeText(to)} raised \`${later.type}\`, which hid the first exception`, line: to }
}

function lifeOf(
  scene: FailureContext,
  group: ObservationOf<'raise' | 'escape'>[],
  printed: Raised[],
): Life | undefined {
  const raises = ofKind(group, 'raise')
  const [first, last] = [raises[0], group.at(-1)!]
  const lines = findLearnerLines(scene, last.process, raises)
  if (!first || lines.length === 0 || first.type === 'HTTPException') return undefined
  const { process, seq, t, conn, type, variables, context } = first
  const place = placeText(lines[0]!)
  const alike = printed.filter((one) => one.process === process && one.type === type && one.seq >= seq)
  const same = alike.find((one) => one.conn === conn && one.lines[0] && placeText(one.lines[0]) === place)
  // Python's own text has more, such as "Did you mean". Pydantic's first line only counts the errors.
  const message = same && type !== 'ValidationError' ? same.message : [type, first.message].filter(Boolean).join(': ')
  const handler = last.kind === 'raise' ? handlerOf(scene, last) : []
  const isNamed = handler[0] !== undefined && !CATCHES_ALL.test(handler[0].text)
  const fate = same ? (isNamed ? 'caught' : 'raised') : fateOf(scene, type, last, handler)
  return {
    process,
    seq,
    t,
    conn,
    type,
    message,
    lines,
    variables,
    fate,
    context,
    wasHandled: handler.length > 0,
    handler: fate === 'raised' ? [] : handler,
  }
}

/** The `except` clause that has caught an exception, and the line that ran next. */
function handlerOf({ observations, sources }: FailureContext, last: ObservationOf<'raise'>): Line[] {
  const from = observations.indexOf(last) + 1
  const next = ofKind(observations.slice(from, from + 16), 'line')
    .flatMap((one) => sources.at(one) ?? [])
    .filter(({ text }) => !/^\s*(async )?with /.test(text))
  const isClause = (i: number): boolean => /^\s*except\b/.test(next[i]?.text ?? '')
  const at = next.findIndex((_, i) => isClause(i) && !isClause(i + 1))
  return at < 0 ? [] : next.slice(at, at + 2)
}

function fateOf(
  scene: FailureContext,
  type: string,
  last: ObservationOf<'raise' | 'escape'>,
  [clause]: Line[],
): Life['fate'] {
  if (last.kind === 'escape') {
    if (last.endsTask) return 'task'
    const call = scene.calls.find((one) => belongsToCall(one, last))
    // [G63] Outside a request, it may have ended a thread whose future nobody looks at.
    if (!call) return isSlip({ type }) && last.name !== '<module>' ? 'task' : null
    return getCallStatus(call) === 500 ? 'raised' : null
  }
  if (CATCHES_ALL.test(clause?.text ?? '')) return 'swallowed'
  const { call, isDisturbed } = scene
  return call && getCallStatus(call) >= 500 && scene.concerns(last) && !isDisturbed ? 'caught' : null
}
