import type { Finding } from '../../../contract/grade.ts'
import { ofKind, type ObservationOf } from './observations.ts'
import { tracebacksIn } from './printed-tracebacks.ts'
import { found, isFor, originOf, statusOf, type Found, type Origin, type Scene } from './scene.ts'
import { placeText, type Line } from './sources.ts'

interface Raised extends Origin {
  process: string
  type: string
  /** With its type: "KeyError: 'total'". */
  message: string
  /** The learner's lines that it passed, innermost first. */
  lines: Line[]
  variables: Finding['variables']
  /** `caught`: by a clause that catches everything, or on the way to a server error. `task`: it ended a task, which prints nothing. */
  fate: 'raised' | 'caught' | 'task'
}

/** No program means to raise these, whatever its input. */
const TYPOS = /^(NameError|UnboundLocalError|ImportError|ModuleNotFoundError|SyntaxError|IndentationError)$/
/** These come from the code, not from the network or a fault. */
const SLIPS = /^(AttributeError|TypeError|ProgrammingError|Undefined(Column|Table|Function)(Error)?|RecursionError)$/
/** These may come from a slow or failing service, which is what many lessons are about. */
const OF_NETWORK = /Timeout|Connect|Protocol|ReadError|WriteError|Integrity/
const LONGEST = 300

const isSlip = ({ type }: Raised): boolean => TYPOS.test(type) || SLIPS.test(type)

/** [G41] The exception that explains a failure best. Of several, that is the earliest: the others follow from it. */
export function exception(scene: Scene): Found | undefined {
  const printed = printedIn(scene)
  const all = [...observedIn(scene, printed), ...printed].filter(({ lines }) => lines.length > 0)
  const rank = (one: Raised): number =>
    (scene.concerns(one) ? 0 : 2) + (isSlip(one) ? 0 : 3) + (one.fate === 'caught' && !TYPOS.test(one.type) ? 4 : 0)
  const [best] = all
    .filter((one) => scene.concerns(one) || one.fate !== 'caught' || isSlip(one) || one.type === 'KeyError')
    .toSorted((a, b) => rank(a) - rank(b) || a.seq - b.seq)
  if (!best) return undefined
  const { type, message, lines, variables, fate } = best
  const place = placeText(lines[0]!)
  const service = scene.sources.serviceOf(best.process)
  const when = scene.concerns(best) || scene.isMeanwhile(best) ? '' : 'Apart from this request, '
  const then = { raised: '', caught: ', and caught it', task: ', which ended its task' }[fate]
  const finding = found(
    `${when}${service} raised an exception at ${place}${then}: \`${message.replaceAll('`', "'")}\``,
    [lines[0], lines.find((line) => scene.sources.isNew(line))],
  )
  const { variables: named } = found('', lines.slice(0, 1), variables)
  const origins = scene.sources.isNew(lines[0]!) || isSlip(best) ? assignments(scene, best, named) : []
  return {
    ...found(finding.text, [...finding.code, ...origins]),
    variables: named,
    ...(isMistake(scene, best) && { mistake: `${type} ${place}` }),
  }
}

/** [G45] The lesson's own lines may raise because a feature is missing, and any line because of a fault. */
function isMistake(scene: Scene, one: Raised): boolean {
  const { sources } = scene
  if (TYPOS.test(one.type)) return true
  if (OF_NETWORK.test(one.type)) return false
  if (/^\s*(raise|assert)\b|raise_for_status/.test(one.lines[0]!.text)) return false
  const isHarmful = scene.call && statusOf(scene.call) >= 500 && scene.concerns(one) && !scene.isStatusWanted
  if (one.fate === 'caught' && (!isHarmful || scene.isDisturbed)) return false
  if (isSlip(one)) return one.lines.some((line) => sources.isNew(line))
  return sources.isNew(one.lines[0]!) && scene.concerns(one) && !scene.isDisturbed
}

/** The lines that last gave a value to the variables that are `None`, because that is where it went wrong. */
function assignments({ sources, observations }: Scene, one: Raised, variables: Finding['variables']): Line[] {
  const names = variables.filter(([, value]) => value === 'None').map(([name]) => name)
  if (names.length === 0) return []
  const before = ofKind(observations, 'line')
    .filter(({ process, conn, seq }) => process === one.process && conn === one.conn && seq <= one.seq)
    .flatMap((ran) => sources.at(ran) ?? [])
  return names.flatMap((name) => before.findLast(({ text }) => text.trimStart().startsWith(`${name} = `)) ?? [])
}

function printedIn({ log, sources }: Scene): Raised[] {
  return tracebacksIn(log).map(({ event, exception: text, frames }) => ({
    ...originOf(event),
    process: event.process,
    type: /^[\w.]*/.exec(text)![0].split('.').at(-1)!,
    message: text.length > LONGEST ? `${text.slice(0, LONGEST - 1)}\u2026` : text,
    lines: frames.flatMap((frame) => sources.at({ ...frame, process: event.process }) ?? []).toReversed(),
    variables: [],
    fate: 'raised',
  }))
}

/** Leaves out the exceptions that a program raises or catches on purpose. */
function observedIn(scene: Scene, printed: Raised[]): Raised[] {
  const { sources, observations } = scene
  const lives = Map.groupBy(ofKind(observations, 'raise', 'escape'), (one) => `${one.process} ${one.number}`)
  return [...lives.values()].flatMap((life): Raised[] => {
    const raises = ofKind(life, 'raise')
    const [first, last] = [raises[0], life.at(-1)!]
    const lines = raises.flatMap((one) => sources.at(one) ?? [])
    if (!first || lines.length === 0 || first.type === 'HTTPException') return []
    const { process, seq, conn, type, variables } = first
    const place = placeText(lines[0]!)
    const alike = printed.filter((one) => one.process === process && one.type === type && one.seq >= seq)
    const same = alike.find((one) => one.conn === conn && one.lines[0] && placeText(one.lines[0]) === place)
    const fate = fateOf(scene, last, same !== undefined)
    // Python's own text has more, such as "Did you mean". Pydantic's first line only counts the errors.
    const message = same && type !== 'ValidationError' ? same.message : [type, first.message].filter(Boolean).join(': ')
    return fate ? [{ process, seq, conn, type, message, lines, variables, fate }] : []
  })
}

function fateOf(scene: Scene, last: ObservationOf<'raise' | 'escape'>, isPrinted: boolean): Raised['fate'] | null {
  if (isPrinted) return 'raised'
  if (last.kind === 'escape') {
    if (last.endsTask) return 'task'
    const call = scene.calls.find((one) => isFor(one, last))
    return call && statusOf(call) === 500 ? 'raised' : null
  }
  const { call, isDisturbed } = scene
  if (call && statusOf(call) >= 500 && scene.concerns(last) && !isDisturbed) return 'caught'
  const from = scene.observations.indexOf(last) + 1
  const next = ofKind(scene.observations.slice(from, from + 12), 'line').map((one) => scene.sources.at(one)?.text ?? '')
  const clauses = next.filter((text) => !/^\s*(async )?with /.test(text))
  const handler = clauses.find((text, i) => /^\s*except\b/.test(text) && !/^\s*except\b/.test(clauses[i + 1] ?? ''))
  return /^\s*except(\s+(Base)?Exception\b|:)/.test(handler ?? '') ? 'caught' : null
}
