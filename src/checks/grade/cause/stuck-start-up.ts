import { ofKind } from './observations.ts'
import { createFinding, type CauseFinding, type FailureContext } from './failure-context.ts'
import { placeText } from './learner-sources.ts'

const STARTS = /^\s*@(\w+\.)*(asynccontextmanager|on_event\(["']startup)|^\s*async def lifespan\(/

/** The process of a service that runs, but has never listened. */
export function findNonListeningProcess(scene: FailureContext, service: string): string | undefined {
  const others = new Set([...scene.events('net.listen'), ...scene.events('process.exit')].map(({ process }) => process))
  return scene.events('process.start').find((one) => one.service === service && !others.has(one.process))?.process
}

/** [G42] The line that a service's start-up has never got past. The scene is that of an observed start. */
export function diagnoseStuckStart(scene: FailureContext, service: string): CauseFinding | undefined {
  const { sources } = scene
  const process = findNonListeningProcess(scene, service)
  const own = scene.observations.filter((one) => one.process === process)
  const keyOf = (one: { file: string; name: string; first: number }): string => `${one.file} ${one.name} ${one.first}`
  const ended = new Set(ofKind(own, 'return', 'escape').map(keyOf))
  const ran = ofKind(own, 'line')
  const open = [...new Map(ran.map((one) => [keyOf(one), one])).values()].filter(
    (one) => !ended.has(keyOf(one)) && !/^\s*yield\b/.test(sources.at(one)?.text ?? ''),
  )
  const waiting =
    open.find((one) => one.name !== '<module>' && STARTS.test(sources.at({ ...one, line: one.first })?.text ?? '')) ??
    open.findLast(({ name }) => name === '<module>')
  const line = waiting && sources.at(waiting)
  if (!line) return undefined
  const last = sources.at(ran.at(-1)!)
  const then = last && placeText(last) !== placeText(line) ? ` The last line to run was ${placeText(last)}.` : ''
  return createFinding(`The start-up of ${service} never got past ${placeText(line)}.${then}`, [line, last])
}
