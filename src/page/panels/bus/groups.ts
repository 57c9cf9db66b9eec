import type { BusSystem } from '../../../contract/bus.ts'
import { countText, type GroupView } from '../../../views/reducers/index.ts'

/** Lists a group's members and what each reads, in the terms of its system. The text follows "Group billing:". */
export function groupText(system: BusSystem, group: GroupView): string {
  const { members } = group
  if (members.length === 0) return 'no consumers.'
  switch (system) {
    case 'nats':
      return `${listed(members.map(({ process }) => process))} ${members.length === 1 ? 'listens' : 'listen'} to ${listed(members.flatMap(({ owns }) => owns))}. Each message goes to one of them.`
    case 'redis':
      return `${countText(members.length, 'consumer')}: ${listed(members.map(({ id, process }) => (process === '' || process === id ? id : `${id} (${process})`)))}.`
    default:
      return `${group.state === 'Stable' ? '' : 'rebalancing, '}${countText(members.length, 'consumer')}, ${sharesOf(members)}.`
  }
}

/** Lists the Kafka partitions that each member reads. */
function sharesOf(members: GroupView['members']): string {
  if (members.length > 1)
    return members.map(({ process, owns }) => `${process} reads ${owns.join(', ') || 'nothing'}`).join('; ')
  const { owns } = members[0]!
  return owns.length > 1 ? `reads all ${owns.length} partitions` : `reads ${owns[0] ?? 'nothing yet'}`
}

function listed(names: string[]): string {
  const each = [...new Set(names)]
  return each.length < 2 ? each.join('') : `${each.slice(0, -1).join(', ')} and ${each.at(-1)}`
}
