import { getServerSystem, listProcessNames } from '../../../contract/lab.ts'
import { databases } from '../../../views/reducers/index.ts'
import { presentServices, useRun, withPods } from '../../lab/index.ts'
import { useWholeView, type Moment } from '../../workbench/time/moment.ts'
import type { Source } from './readings.ts'
import { useSqliteServices } from './use-sqlite-services.ts'

/** The PostgreSQL servers in the lab or in the log in view, and then the processes that use SQLite. */
export function useSources(moment: Moment): Source[] {
  const lab = useRun((run) => withPods(run.lab, moment.events))
  const inLab = presentServices(lab)
  const isDeleted = (name: string) => lab?.services.some((one) => one.name === name && one.pod?.isDeleted)
  const inLog = [...useWholeView(databases, moment).servers.keys()].filter((name) => !isDeleted(name))
  const withSqlite = useSqliteServices(inLab).filter(({ replicas }) => replicas > 0)
  if (moment.events.length === 0) return []
  const servers = new Set([
    ...inLab.filter((service) => getServerSystem(service) === 'postgres').map(({ name }) => name),
    ...inLog,
  ])
  return [
    ...[...servers].map((name): Source => ({ name, system: 'postgres' })),
    ...withSqlite.flatMap(listProcessNames).map((name): Source => ({ name, system: 'sqlite' })),
  ]
}
