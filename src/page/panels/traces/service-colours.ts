import type { TopologyView } from '../../../views/reducers/topology-view.ts'

export const SERVICE_COLOURS = Object.fromEntries(Array.from({ length: 10 }, (_, i) => [i, `--service-${i + 1}`]))

/**
 * [U14] Returns a function that gives the colour of a process. Services get the colours in the order in which they
 * start, and the replicas, pods or environments of one service share its colour.
 */
export function assignServiceColours(
  { processes, owners }: Pick<TopologyView, 'processes' | 'owners'>,
  palette: readonly string[],
): (process: string) => string {
  const serviceOf = (name: string) => owners.get(name) ?? processes.get(name)?.service ?? name
  const services = [...new Set(Array.from(processes.keys(), serviceOf))]
  return (name) => palette.at(services.indexOf(serviceOf(name)) % palette.length)!
}
