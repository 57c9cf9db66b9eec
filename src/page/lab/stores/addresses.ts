import { isBroker, getServerSystem, type Lab, type LabService } from '../../../contract/lab.ts'

/** A name that resolves in a lab, with the ports that lead somewhere. */
export type Address = Pick<LabService, 'name' | 'ports' | 'broker'>

/** [KU11] Where requests can go. The pods of a cluster are reached through its Services, not by their workload's name. */
export const listLabAddresses = (lab: Lab | null): Address[] => [
  ...(lab?.cluster?.addresses ?? []),
  ...(lab?.services ?? []).filter(({ workload }) => !workload),
]

/** The address that a new request begins with. Databases and brokers do not speak HTTP. */
export function getDefaultUrl(lab: Lab | null): string {
  const first = listLabAddresses(lab).find(
    (one) => one.ports.length > 0 && !isBroker(one) && getServerSystem(one) !== 'postgres',
  )
  return first ? `http://${first.name}:${first.ports[0]}/` : 'http://'
}
