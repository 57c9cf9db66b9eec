import type { Draft } from '../draft.ts'
import { findJaegerService, addTracing } from './jaeger.ts'
import { addMetrics, findScrapeConfigs } from './prometheus.ts'

/** Connects a new service to the Prometheus and the Jaeger that the project already has. */
export function connectObservability(draft: Draft, service: string): void {
  const configs = findScrapeConfigs(draft, service)
  if (configs.length > 0) addMetrics(draft, service, configs)
  const jaeger = findJaegerService(draft)
  if (jaeger?.networks.some((network) => draft.service(service).networks.includes(network)))
    addTracing(draft, service, jaeger.name)
}
