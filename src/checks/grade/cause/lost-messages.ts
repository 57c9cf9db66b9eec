import { findClosestName } from '../../../lib/closest-name.ts'
import { createFinding, type CauseFinding, type FailureContext } from './failure-context.ts'
import { placeText, type Line } from './learner-sources.ts'
import { groupBy } from '../../../lib/group-by.ts'

/** [G44] A broker has refused something, or a name that the learner has written connects to nothing. */
export function diagnoseLostMessages(scene: FailureContext): CauseFinding | undefined {
  return misspeltName(scene) ?? refusal(scene)
}

const linesWith = ({ sources }: FailureContext, name: string): Line[] =>
  // The keys of dictionaries are no names of topics.
  sources.written((text) =>
    text
      .replaceAll("'", '"')
      .replace(/\w\["[^"]*"\]|"[\w.-]*":/g, '')
      .includes(`"${name}"`),
  )

function misspeltName(scene: FailureContext): CauseFinding | undefined {
  const delivered = new Set(scene.events('bus.deliver').map(({ process, message }) => `${process} ${message}`))
  const produced = groupBy(scene.events('bus.produce'), (one) => one.routing || one.channel)
  const read = namesRead(scene)
  for (const [name, messages] of produced) {
    if (read.includes(name) || messages.some(({ process, message }) => delivered.has(`${process} ${message}`))) continue
    const idle = read.filter((other) => !produced.has(other))
    const meant = findClosestName(name, idle)
    const lines = [name, ...(meant ? [meant] : [])].flatMap((one) => linesWith(scene, one))
    const [line] = lines.length > 0 ? lines : idle.flatMap((one) => linesWith(scene, one))
    if (!line || idle.length === 0) continue
    const waiting = (meant ? [meant] : idle.slice(0, 4)).map((one) => `\`${one}\``).join(', ')
    const text = `No consumer received the messages published to \`${name}\`, and nothing was published to ${waiting}. Check the name at ${placeText(line)}.`
    return { ...createFinding(text, [line, ...lines.slice(0, 3)]), ...(meant && { mistake: `name ${name} ${meant}` }) }
  }
  return undefined
}

/** The topics, queues, keys and subjects on which consumers wait. */
function namesRead(scene: FailureContext): string[] {
  const topics = scene
    .events('bus.group')
    .flatMap(({ members }) => members.flatMap(({ owns }) => owns.map((owned) => owned.replace(/\/\d+$/, ''))))
  const others = scene.events('bus.channel').flatMap(({ what, name, detail }) => {
    if (what === 'queue' || what === 'subscription') return [name]
    return what === 'binding' ? [String(detail['key'])] : []
  })
  return [...new Set([...topics, ...others])].filter((name) => name !== '')
}

function refusal(scene: FailureContext): CauseFinding | undefined {
  for (const { process, to, code, detail, channel } of scene.events('bus.error')) {
    const names = [...(channel ? [channel] : []), ...[...detail.matchAll(/'([^']+)'/g)].map((match) => match[1]!)]
    const [line] = names.flatMap((name) => linesWith(scene, name))
    if (line && !scene.isDisturbed)
      return createFinding(
        `${process} sent ${scene.sources.serviceOf(to)} the error ${code}: ${detail}. The name is at ${placeText(line)}.`,
        [line],
      )
  }
  return undefined
}
