import type { LabEvent } from '../../../contract/events.ts'
import { MS, SECOND } from '../../../lib/time.ts'
import { ofKind } from './observations.ts'
import { createFinding, type CauseFinding, type FailureContext } from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'

const LOOP = /^\s*(while|(async )?for) /
const NEVER_AWAITED = /^(\S+):(\d+): RuntimeWarning: coroutine '(?:[\w.<>]*\.)?(\w+)' was never awaited/m
/** A shorter pause of the event loop explains no failure. */
const NOTICEABLE = 50 * MS

/** [G42] A service that was ended because it never let time pass. */
export function diagnoseEndlessLoop(scene: FailureContext): CauseFinding | undefined {
  const { sources } = scene
  const problem = scene.events('problem').find(({ code }) => code === 'stuck' || code === 'livelock')
  if (!problem) return undefined
  const line = sources.at(problem)
  const loops = line ? [line, ...sources.blocksAround(line)].filter(({ text }) => LOOP.test(text)) : []
  const loop = loops.find(({ text }) => /^\s*while /.test(text)) ?? loops[0]
  const service = sources.serviceOf(problem.process)
  const where = loop ? ` in the loop at ${placeText(loop)}` : line ? ` at ${placeText(line)}` : ''
  const text = `${service} never finished, and was stopped${where}. Does this loop ever end?`
  return { ...createFinding(text, [loop, line]), mistake: `loop ${service} ${where}` }
}

/** [G42] A coroutine that was made and never run. One that is still held counts only if an error mentions coroutines. */
export function diagnoseMissingAwait(scene: FailureContext): CauseFinding | undefined {
  const { sources, observations } = scene
  const isNamed =
    ofKind(observations, 'raise').some(({ message }) => message.includes('coroutine')) ||
    scene.events('stderr').some(({ text }) => text.includes("'coroutine'") || text.includes('<coroutine object'))
  // Python's own warning names the line that dropped the coroutine, which made it only if it calls the function.
  const warned = scene.events('stderr').flatMap(({ process, text }) => {
    const [, file, line, name] = NEVER_AWAITED.exec(text) ?? []
    const place = { process, file, line: Number(line) }
    return name && sources.at(place)?.text.includes(`${name}(`) ? [{ ...place, name, isDropped: true }] : []
  })
  const told = [...ofKind(observations, 'coroutine'), ...warned].map((one) => ({ ...one, line: sources.at(one) }))
  for (const { line, ...coroutine } of [...told, ...heldInVariables(scene)]) {
    // A task that is cancelled before its first step drops its coroutine, too.
    if (!line || /\b(create_task|ensure_future|gather|wait_for)\(/.test(line.text)) continue
    if (!isNamed && !(coroutine.isDropped && !/\bfor\b|\.append\(/.test(line.text))) continue
    const text = `${placeText(line)} calls \`${coroutine.name}()\` without \`await\`. That only creates a coroutine, so the function never ran.`
    return { ...createFinding(text, [line]), ...(sources.isNew(line) && { mistake: `await ${placeText(line)}` }) }
  }
  return undefined
}

/** A coroutine from before the replay does not know where it was made, but its variable shows that. */
function heldInVariables({
  sources,
  observations,
}: FailureContext): { line: Line | undefined; name: string; isDropped: false }[] {
  return ofKind(observations, 'raise').flatMap((raised) =>
    raised.variables.flatMap(([variable, value]) => {
      const [, name] = /^<coroutine (?:.*\.)?(\w+)>$/.exec(value) ?? []
      const place = sources.at(raised)
      if (!name || !place) return []
      const assigns = (text: string): boolean =>
        text.trimStart().split(/[ :=]/)[0] === variable && text.includes(`${name}(`) && !/\bawait\b/.test(text)
      const line = sources.written(assigns).findLast((one) => one.file === place.file && one.line <= place.line)
      return [{ line, name, isDropped: false as const }]
    }),
  )
}

/** [G42] The longest call that kept a service from doing anything else. */
export function diagnoseBlockedLoop(scene: FailureContext): CauseFinding | undefined {
  const changes = scene.log.filter(({ kind }) => kind === 'net.listen' || kind === 'process.exit')
  // A service that has yet to listen keeps nobody waiting.
  const isStarting = ({ process, seq }: LabEvent): boolean =>
    changes.find((one) => one.process === process && one.seq > seq)?.kind === 'net.listen'
  const [longest] = scene
    .events('process.blocked')
    .filter((event) => event.t - event.since >= NOTICEABLE && scene.sources.at(event) && !isStarting(event))
    .toSorted((a, b) => b.t - b.since - (a.t - a.since))
  if (!longest) return undefined
  const line = scene.sources.at(longest)!
  const service = scene.sources.serviceOf(longest.process)
  const finding = createFinding(
    `${placeText(line)} blocked the event loop for ${((longest.t - longest.since) / SECOND).toFixed(2)} s (${longest.what}). Meanwhile ${service} could do nothing else.`,
    [line],
  )
  const isWrong = scene.sources.isNew(line) && (!scene.isDisturbed || /\btime\.sleep\(/.test(line.text))
  return { ...finding, ...(isWrong && { mistake: `blocked ${placeText(line)}` }) }
}
