import { formatFindingLocation, type Finding } from '../../contract/doctor.ts'
import { groupBy } from '../../lib/group-by.ts'

const SERVICE = /^`[\w.-]+`(?=[: ])/

/**
 * [P35] Joins findings that differ only in their place, or in the service with which they begin. The first names the
 * others.
 */
export function mergeDuplicateFindings(findings: readonly Finding[], services: readonly string[]): Finding[] {
  const serviceOf = ({ message }: Finding): string =>
    [SERVICE.exec(message)?.[0] ?? ''].find((name) => services.includes(name.slice(1, -1))) ?? ''
  const groups = groupBy(findings, (one) =>
    JSON.stringify([one.kind, one.message.slice(serviceOf(one).length), one.wayOut]),
  )
  return [...groups.values()].map((group) => {
    const first = group[0]!
    const [, ...others] = new Set(
      group.map((one) => [serviceOf(one), formatFindingLocation(one)].filter(Boolean).join(' in ')),
    )
    return others.length === 0
      ? first
      : { ...first, message: `${first.message} The same applies to ${others.join(', ')}.` }
  })
}
