import type { Condition, Labels, ObjectMeta } from '../../../../contract/kubernetes.ts'
import { httpDate } from '../../../../lib/calendar.ts'
import { LAST_APPLIED } from '../../api-server.ts'
import type { Cluster } from '../../state.ts'
import { humanDuration } from '../output/layout.ts'
import { NAMESPACE } from '../resources.ts'
import { listLabelPairs } from '../selector.ts'

/** Lines whose cells are separated by tabs. Source of all layouts here: kubectl/pkg/describe/describe.go. */
export type Lines = string[]

export const indented = (lines: Lines): Lines => lines.map((line) => `  ${line}`)

export const optional = (title: string, value: string | number | undefined): Lines =>
  value === undefined || value === '' ? [] : [`${title}:\t${value}`]

export const section = (title: string, lines: Lines): Lines =>
  lines.length === 0 ? [`${title}:\t<none>`] : [`${title}:`, ...indented(lines)]

const listed = (title: string, [first = '<none>', ...rest]: string[]): Lines => [
  `${title}:\t${first}`,
  ...rest.map((value) => `\t${value}`),
]

export const formatDescribeDate = (stamp = ''): string => httpDate(Date.parse(stamp)).replace('GMT', '+0000')

export const nameLines = ({ name }: ObjectMeta): Lines => [`Name:\t${name}`, `Namespace:\t${NAMESPACE}`]

export const labelLines = (labels?: Labels): Lines => listed('Labels', listLabelPairs(labels))

export function annotationLines(annotations: Labels = {}): Lines {
  const keys = Object.keys(annotations).filter((key) => key !== LAST_APPLIED)
  return listed(
    'Annotations',
    keys.sort().flatMap((key) => {
      const value = annotations[key]!.replace(/\n$/, '')
      return value.includes('\n') ? [`${key}:`, ...indented(value.split('\n'))] : [`${key}: ${value}`]
    }),
  )
}

export const tagLines = ({ labels, annotations }: ObjectMeta): Lines => [
  ...labelLines(labels),
  ...annotationLines(annotations),
]

export const controllerLines = ({ ownerReferences = [] }: ObjectMeta): Lines =>
  ownerReferences.map(({ kind, name }) => `Controlled By:\t${kind}/${name}`)

export function conditionLines(
  conditions: Condition[] = [],
  titles: ('Type' | 'Status' | 'Reason' | 'Message')[],
): Lines {
  if (conditions.length === 0) return []
  const rows = conditions.map(({ type, status, reason = '', message = '' }) =>
    [type, status, reason, message].slice(0, titles.length),
  )
  return section(
    'Conditions',
    [titles, titles.map((title) => '-'.repeat(title.length)), ...rows].map((row) => row.join('\t')),
  )
}

export function lastSeen({ host }: Cluster, { count, first, last }: Cluster['state']['events'][number]): string {
  const since = humanDuration(host.now - last)
  return count > 1 ? `${since} (x${count} over ${humanDuration(host.now - first)})` : since
}

export function eventLines(c: Cluster, { uid }: ObjectMeta): Lines {
  const events = c.state.events.filter((event) => event.uid === uid).sort((a, b) => a.last - b.last)
  const rows = events.map((event) =>
    [event.type, event.reason, lastSeen(c, event), event.from, event.message.trim()].join('\t'),
  )
  return section(
    'Events',
    rows.length === 0 ? [] : ['Type\tReason\tAge\tFrom\tMessage', '----\t------\t----\t----\t-------', ...rows],
  )
}
