import type { LabEvent } from '../../contract/events.ts'

/** The calls from one service to another, or the messages that it sends there. */
interface Edge {
  from: string
  to: string
  isMessage: boolean
  labels: Set<string>
}

/** More labels than this make an arrow hard to read. */
const MAX_LABELS = 3

/**
 * [D18] Draws who talked to whom in a run, as a Mermaid flowchart. Replicas count as their service. Every service is
 * drawn, even one that the run did not use.
 */
export function buildArchitectureDiagram(events: readonly LabEvent[]): string {
  const serviceOf = new Map(
    events.flatMap((event) => (event.kind === 'process.start' ? [[event.process, event.service] as const] : [])),
  )
  const edges = new Map<string, Edge>()
  const stores = new Set<string>()
  const add = (sender: string, receiver: string, label: string, isMessage = false): void => {
    const [from, to] = [serviceOf.get(sender) ?? sender, serviceOf.get(receiver) ?? receiver]
    if (from === '' || from === to) return
    const key = JSON.stringify([from, to, isMessage])
    if (!edges.has(key)) edges.set(key, { from, to, isMessage, labels: new Set() })
    if (label !== '') edges.get(key)!.labels.add(label)
  }
  for (const event of events) {
    if (event.kind === 'net.connect') add(event.from, event.to, '')
    else if (event.kind === 'http.request') add(event.from, event.to, `${event.method} ${resourceOf(event.path)}`)
    else if (event.kind === 'bus.produce') add(event.from, event.process, event.channel, true)
    else if (event.kind === 'bus.deliver') add(event.process, event.to, event.channel, true)
    else if (event.kind === 'db.connect') {
      add(event.client, event.process, 'SQL')
      stores.add(serviceOf.get(event.process) ?? event.process)
    }
  }
  const all = [...edges.values()]
  // The connection to a broker needs no arrow beside those of its messages.
  const shown = all.filter(
    (edge) => edge.labels.size > 0 || !all.some((other) => other.isMessage && joins(other, edge)),
  )
  const services = new Set(serviceOf.values())
  const names = [...new Set([...shown.flatMap(({ from, to }) => [from, to]), ...services])]
  const idOf = (name: string): string => `n${names.indexOf(name)}`
  const shapeOf = (name: string): string =>
    stores.has(name) ? `[(${quoted(name)})]` : services.has(name) ? `[${quoted(name)}]` : `([${quoted(name)}])`
  return [
    'flowchart LR',
    ...names.map((name) => `  ${idOf(name)}${shapeOf(name)}`),
    ...shown.map((edge) => `  ${idOf(edge.from)} ${edge.isMessage ? '-.->' : '-->'}${labelOf(edge)} ${idOf(edge.to)}`),
  ].join('\n')
}

const joins = (a: Edge, b: Edge): boolean =>
  (a.from === b.from && a.to === b.to) || (a.from === b.to && a.to === b.from)

/** The first segment of a path after a prefix such as /api/v1. The others are mostly ids. */
const resourceOf = (path: string): string => /^(?:\/api)?(?:\/v\d+)?\/[^/?#]*/.exec(path)?.[0] ?? '/'

function labelOf({ labels }: Edge): string {
  const first = [...labels].slice(0, MAX_LABELS).join(', ')
  return labels.size === 0 ? '' : `|${quoted(labels.size > MAX_LABELS ? `${first}, …` : first)}|`
}

/** Paths and topics are the learner's text. As entity codes, their characters cannot end the label or the code block. */
const quoted = (text: string): string =>
  `"${text.replace(/[^\p{L}\p{N} ,.:/_…-]/gu, (character) => `#${character.codePointAt(0)};`)}"`
