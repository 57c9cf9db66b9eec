import type { GrafanaConfig, GrafanaDashboard, GrafanaSource } from '../../../../contract/grafana.ts'
import { listProcessNames, getServerSystem, type Lab } from '../../../../contract/lab.ts'
import { MS, SECOND, type Ns } from '../../../../lib/time.ts'
import type { VariableSelection } from '../../../../views/metrics/grafana/interpolate.ts'
import type { TimeRange } from '../../../../views/reducers/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'

/** What all panels of a dashboard share. */
export interface DashboardScope {
  lab: Lab | null
  sources: readonly GrafanaSource[]
  variables: ReadonlyMap<string, VariableSelection>
  range: TimeRange
  moment: Moment
  /** ms since 1970 at the run's start. */
  epoch: number
}

export const listGrafanaConfigs = (lab: Lab | null): GrafanaConfig[] =>
  (lab?.services ?? []).flatMap(({ grafana }) => (grafana ? [grafana] : []))
export const listDashboards = (lab: Lab | null): GrafanaDashboard[] =>
  listGrafanaConfigs(lab).flatMap(({ dashboards }) => dashboards)

/** A Prometheus of the lab that a data source asks: its process, and how often it scrapes. */
export function findPrometheus(
  source: GrafanaSource,
  lab: Lab | null,
): { process: string; scrape: Ns; experimental: boolean } | null {
  const service = lab?.services.find(
    (one) =>
      getServerSystem(one) === 'prometheus' &&
      [one.name, one.hostname, ...(one.aliases ?? []).map(({ name }) => name)].includes(source.host),
  )
  if (!service) return null
  const intervals = (service.prometheus?.targets ?? []).map(({ interval }) => interval)
  // A real Grafana does not know how often, and takes 15 s. In a run of a minute that would be four points.
  const scrape = source.interval ?? (intervals.length > 0 ? Math.min(...intervals) : 15_000)
  return {
    process: listProcessNames(service)[0]!,
    scrape: Math.max(scrape * MS, SECOND / 10),
    experimental: service.prometheus?.experimental ?? false,
  }
}
