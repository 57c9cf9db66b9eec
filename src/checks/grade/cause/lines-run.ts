import { ofKind, type Observation } from './observations.ts'
import { isHandler } from './rejections.ts'
import { found, isFor, requestText, statusOf, type Call, type Found, type Scene } from './scene.ts'
import { placeText, type Line } from './sources.ts'

/** The most lines to show of those that the learner has written. */
const LINES = 10
const DEFINITIONS = 4

/** [G43] The line that made the response, with the learner's lines that led to it. */
export function response(scene: Scene): Found | undefined {
  const { call, sources } = scene
  if (!call) return undefined
  const observed = scene.observedFor(call).filter(({ seq }) => seq <= (call.outcome?.seq ?? Infinity))
  const ran = writtenAmong(
    scene,
    scene.observations.filter((one) => scene.concerns(one) && scene.isMeanwhile(one)),
  )
  const exits = ofKind(observed, 'return', 'escape')
  const exit =
    exits.findLast((one) => isHandler(scene, one)) ?? exits.find(({ kind }) => kind === 'escape') ?? exits.at(-1)
  if (statusOf(call) === 0) {
    const last = ofKind(observed, 'line').at(-1)
    const line = last && sources.at(last)
    if (!line || (exit && isHandler(scene, exit))) return undefined
    const blocks = sources.blocksAround(line).filter(({ text }) => /^\s*while /.test(text))
    return found(`${requestText(call)} got no response. Its last line was ${placeText(line)}.`, [
      line,
      ...blocks,
      ...ran.slice(-LINES),
    ])
  }
  if (!exit) return undefined
  const end = exit.kind === 'return' ? exit : ofKind(observed, 'raise').find(({ number }) => number === exit.number)
  const line = end && sources.at(end)
  if (!end || !line) return undefined
  const head = isHandler(scene, exit) ? sources.at({ ...exit, line: exit.first }) : undefined
  const condition = sources.blocksAround(line).find(({ text }) => /^\s*(if|elif|except)\b/.test(text))
  const isImplicit = end.kind === 'return' && end.value === 'None' && !/^\s*return\b/.test(line.text)
  const how = isImplicit
    ? `\`${exit.name}\` ended at ${placeText(line)} without a \`return\``
    : `${placeText(line)} ${end.kind === 'return' ? `returned \`${end.value}\`` : `raised \`${end.type}\``}`
  const text = `For ${requestText(call)}, ${how}.${ran.length > LINES ? ` These are the last ${LINES} of your lines that ran.` : ''}`
  const signature = head ? sources.head(head) : []
  const shown = [line, ...(condition ? [condition] : []), ...ran.slice(-LINES).toReversed()]
  const finding = found(text, [...shown, head, ...signature.filter((one) => sources.isNew(one))], end.variables)
  return withDefinitions(scene, finding, signature)
}

/** [G43] What the learner's code did before, or apart from, the request: for the last write, or in the background. */
export function earlierLines(scene: Scene): Found | undefined {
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
    const line = scene.sources.at(one)
    return line && scene.sources.isNew(line) && !shown.has(placeText(line))
  })
  const callOf = (one: Observation): Call | undefined => calls.findLast((some) => isFor(some, one))
  const lastCall = (test: (one: Call) => boolean) =>
    calls.filter(test).findLast((some) => ran.some((one) => isFor(some, one)))
  const background = ran.slice(-200).filter((one) => callOf(one) === undefined)
  const write = lastCall(({ request }) => request.method !== 'GET') ?? (call ? undefined : lastCall(() => true))
  const isBackground = background.length > 0 && (!write || background.at(-1)!.seq > write.request.seq)
  const chosen = isBackground ? background : write ? ran.filter((one) => isFor(write, one)) : []
  const lines = writtenAmong(scene, chosen)
  if (lines.length === 0) return undefined
  const which = lines.length > LINES ? `these were the last ${LINES} of your lines to run` : 'these lines of yours ran'
  const when = isBackground ? 'In the background' : `${call ? 'Earlier, for' : 'For'} ${requestText(write!)}`
  return withDefinitions(scene, found(`${when}, ${which}.`, lines.slice(-LINES)))
}

/** Constants and models have run long before, but decide what these lines do. */
function withDefinitions({ sources }: Scene, finding: Found, more: Line[] = []): Found {
  const definitions = sources.definitions([...finding.code, ...more]).slice(0, DEFINITIONS)
  return { ...finding, code: found('', [...finding.code, ...definitions]).code }
}

/** The learner's own lines among those that ran, each once, in the order in which they last did. */
function writtenAmong({ sources }: Scene, observations: readonly Observation[]): Line[] {
  const lines = new Map<string, Line>()
  for (const one of ofKind(observations, 'line')) {
    const line = sources.at(one)
    if (!line || !sources.isNew(line) || /^\s*(try:|[)\]}],?)$/.test(line.text)) continue
    lines.delete(placeText(line))
    lines.set(placeText(line), line)
  }
  return [...lines.values()]
}
