import type { ScrapeJob, ScrapeTarget } from '../../contract/prometheus.ts'
import type { RelabelRule } from '../../contract/prometheus-rules.ts'
import { Labels } from '../promql/labels.ts'
import { relabel } from './relabel.ts'

/** Splits an address such as `orders:8001` into host and port. Returns null if it is none. */
export function readHostAndPort(address: string, port: number): { host: string; port: number } | null {
  const [, host, own] = /^([\w.-]+)(?::(\d{1,5}))?$/.exec(address) ?? []
  return host === undefined ? null : { host, port: Number(own ?? port) }
}

/**
 * Makes the target of a job at an address, with the labels that relabelling leaves it. Returns null where relabelling
 * drops it, and the address where that is none.
 */
export function buildScrapeTarget(
  address: string,
  own: Record<string, string>,
  job: ScrapeJob,
  relabelling: readonly RelabelRule[],
): ScrapeTarget | string | null {
  const params = new URLSearchParams(job.params)
  const given = Labels.of(
    Object.entries({
      ...Object.fromEntries([...params].map(([name, value]) => [`__param_${name}`, value])),
      __address__: address,
      __metrics_path__: job.path,
      __scheme__: 'http',
      job: job.job,
      ...own,
    }),
  )
  const labels = relabel(given, relabelling)
  if (!labels) return null
  const instance = labels.get('__address__')
  const place = readHostAndPort(instance, 80)
  if (!place) return instance
  for (const [name, value] of labels.entries)
    if (name.startsWith('__param_') && given.get(name) !== value) params.set(name.slice('__param_'.length), value)
  const shown = labels.entries.filter(([name]) => !name.startsWith('__'))
  return {
    ...job,
    ...place,
    path: labels.get('__metrics_path__'),
    params: params.size === 0 ? '' : `?${params}`,
    labels: Object.fromEntries([['instance', instance], ...shown]),
  }
}
