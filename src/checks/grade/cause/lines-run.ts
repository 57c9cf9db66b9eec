import type { Finding } from '../../../contract/grade.ts'
import { ofKind, type Observation, type ObservationOf } from './observations.ts'
import { isHandler } from './rejections.ts'
import {
  createFinding,
  belongsToCall,
  requestText,
  getCallStatus,
  type Call,
  type CauseFinding,
  type FailureContext,
} from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'

/** The most lines of a listing: with the check's title and message, they fill the first screen. */
const LINES = 7
const CONSTANT = /^([A-Z][A-Z\d_]*)(?:: \w+)? = (-?[\d._]+|"[^"]*"|'[^']*'|True|False)\s*(#.*)?$/
/** These say least about an outcome, so they are left out first. */
const ROUTINE = /^\s*((async )?with |else:|finally:|print\(|if [\w.]+ is None:)/

/** [G43] The line that made the response, with the learner's lines that led to it. */
export function diagnoseResponse(scene: FailureContext): CauseFinding | undefined {
  const { call, sources } = scene
  if (!call) return undefined
  const observed = scene.observedFor(call).filter(({ seq }) => seq <= (call.outcome?.seq ?? Infinity))
  const during = scene.observations.filter((one) => scene.concerns(one) && scene.isMeanwhile(one))
  const exits = ofKind(observed, 'return', 'escape').filter(({ name }) => name !== '<module>')
  const exit =
    exits.findLast((one) => isHandler(scene, one)) ?? exits.find(({ kind }) => kind === 'escape') ?? exits.at(-1)
  if (getCallStatus(call) === 0) {
    const last = ofKind(observed, 'line').at(-1)
    const line = last && sources.at(last)
    if (!line || (exit && isHandler(scene, exit))) return undefined
    const blocks = sources.blocksAround(line).filter(({ text }) => /^\s*while /.test(text))
    const text = `${requestText(call)} got no response. Its last line was ${placeText(line)}.`
    return listing(scene, text, [line, ...blocks], writtenAmong(scene, during).toReversed())
  }
  if (!exit) return undefined
  const end = exit.kind === 'return' ? exit : ofKind(observed, 'raise').find(({ number }) => number === exit.number)
  const line = end && sources.at(end)
  if (!end || !line) return undefined
  const head = isHandler(scene, exit) ? sources.at({ ...exit, line: exit.first }) : undefined
  const isImplicit = end.kind === 'return' && end.value === 'None' && !/^\s*return\b/.test(line.text)
  const how = isImplicit
    ? `\`${exit.name}\` ended at ${placeText(line)} without a \`return\``
    : `${placeText(line)} ${end.kind === 'return' ? `returned \`${end.value}\`` : `raised \`${end.type}\``}`
  // An HTTPException in an `except` clause only translates what a helper has decided.
  const first =
    end.kind === 'raise' ? ofKind(observed, 'raise').find(({ number }) => number === end.context) : undefined
  const origin = first && sources.at(first)
  const decisive = [line, ...(origin ? [origin] : [])].flatMap((one) => [
    one,
    ...sources
      .blocksAround(one)
      .filter(({ text }) => /^\s*(if|elif|except)\b/.test(text))
      .slice(0, 1),
  ])
  const at = during.indexOf(first ?? end) + 1
  const ran = [...writtenAmong(scene, during.slice(0, at)).toReversed(), ...writtenAmong(scene, during.slice(at))]
  const signature = head ? sources.head(head) : []
  const isReturned = end.kind === 'return'
  // The decorator decides the status of what is returned, and the model what gets that far.
  const declared = isReturned && !scene.isStatusWanted ? signature.slice(0, 1) : []
  const fields =
    isReturned && scene.says('422') ? sources.definitions(signature).filter(({ text }) => /^\s/.test(text)) : []
  const text = `For ${requestText(call)}, ${how}${origin ? `, after ${placeText(origin)} had raised \`${first.type}\`` : ''}.`
  const spare = signature.filter((one, i) => i === 0 || sources.isNew(one))
  const variables = [...end.variables, ...(first?.variables ?? [])]
  return listing(scene, text, [...decisive, ...declared, ...fields], ran, { spare, variables })
}

/** [G44] The last lines that the learner has written of those that ran for a request. */
export function findLastLinesRun(scene: FailureContext, call: Call, count: number): Line[] {
  const observed = scene.observedFor(call)
  const exit = observed.findLastIndex((one) => one.kind === 'return' && isHandler(scene, one))
  return writtenAmong(scene, exit < 0 ? observed : observed.slice(0, exit)).slice(-count)
}

/** [G43] What the learner's code did before, or apart from, the request: for the last write, or in the background. */
export function diagnoseEarlierLines(scene: FailureContext): CauseFinding | undefined {
  const { call, observations, calls } = scene
  const shown = new Set(
    call
      ? writtenAmong(
          scene,
          observations.filter((one) => scene.concerns(one)),
        ).map(placeText)
      : [],
  )
  const others = observations.filter((one) => !call || !scene.concerns(one))
  const ran = ofKind(others, 'line').filter((one) => {
    const line = writtenAt(scene, one)
    return line && !shown.has(placeText(line))
  })
  // A function's platform passes a request on, so only the time tells what was done for it.
  const isOf = (some: Call, one: Observation): boolean =>
    scene.sources.isPlatform(some.request.to) && scene.sources.isPlatform(one.process)
      ? one.seq > some.request.seq && one.seq <= (some.outcome?.seq ?? Infinity)
      : belongsToCall(some, one)
  const callOf = (one: Observation): Call | undefined => calls.findLast((some) => isOf(some, one))
  const lastCall = (test: (one: Call) => boolean) =>
    calls.filter(test).findLast((some) => ran.some((one) => isOf(some, one)))
  const background = ran.slice(-200).filter((one) => callOf(one) === undefined)
  const write = lastCall(({ request }) => request.method !== 'GET') ?? (call ? undefined : lastCall(() => true))
  const isBackground = background.length > 0 && (!write || background.at(-1)!.seq > write.request.seq)
  const chosen = isBackground ? background : write ? ran.filter((one) => isOf(write, one)) : []
  const lines = writtenAmong(scene, chosen)
  if (lines.length === 0) return undefined
  const when = isBackground ? 'In the background' : `${call ? 'Earlier, for' : 'For'} ${requestText(write!)}`
  return listing(scene, `${when}, these lines of yours ran.`, [], lines.toReversed())
}

/** `decisive` lines come before those that `ran`, of which the closest to the outcome is first. `spare` ones fill up. */
function listing(
  scene: FailureContext,
  text: string,
  decisive: Line[],
  ran: Line[],
  { spare = [], variables = [] }: { spare?: Line[]; variables?: Finding['variables'] } = {},
): CauseFinding {
  const { quotedNames, sources } = scene
  const rank = (line: Line): number =>
    line.text.split(/\W+/).some((word) => quotedNames.includes(word)) ? 0 : ROUTINE.test(line.text) ? 2 : 1
  const unique = (lines: Line[]): Line[] => [...new Map(lines.map((line) => [placeText(line), line])).values()]
  const all = unique([...decisive, ...ran.toSorted((a, b) => rank(a) - rank(b))])
  const shown = unique([...all, ...spare]).slice(0, LINES)
  const more = all.length - LINES
  const note = more > 0 ? ` ${more} more of your lines ${more === 1 ? 'is' : 'are'} left out.` : ''
  // Constants were set long before, but decide what these lines do.
  const constants = sources.definitions(shown).flatMap((line): Finding['variables'] => {
    const [, name, value] = CONSTANT.exec(line.text) ?? []
    return name ? [[name, value!]] : []
  })
  return createFinding(text + note, shown, [...constants, ...variables])
}

/** A line that the learner has written, unless it only defines something or says nothing. */
function writtenAt({ sources }: FailureContext, one: ObservationOf<'line'>): Line | undefined {
  const line = sources.at(one)
  if (!line || one.isImport || one.name === '<lambda>' || !sources.isNew(line)) return undefined
  if (/^\s*(try:|yield( \w+)?|[)\]}],?)$|^\s*(@|(async )?def |class )/.test(line.text)) return undefined
  const blocks = sources.blocksAround(line)
  // A script may do its work in a loop at the top level.
  if (one.name === '<module>') return blocks.some(({ text }) => /^\s*(while|for) /.test(text)) ? line : undefined
  return blocks.some(({ text }) => /^\s*(async )?def /.test(text)) ? line : undefined
}

/** The learner's own lines among those that ran, each once, in the order in which they last did. */
function writtenAmong(scene: FailureContext, observations: readonly Observation[]): Line[] {
  const lines = new Map<string, Line>()
  for (const one of ofKind(observations, 'line')) {
    const line = writtenAt(scene, one)
    if (!line) continue
    // A loop's head also runs last, only to end the loop.
    if (!/^\s*for /.test(line.text)) lines.delete(placeText(line))
    lines.set(placeText(line), line)
  }
  return [...lines.values()]
}
