import type { Draft } from '../draft.ts'
import { jaegerIn, trace } from './jaeger.ts'
import { measure, scrapeConfigsIn } from './prometheus.ts'

/** Connects a new service to the Prometheus and the Jaeger that the project already has. */
export function observe(draft: Draft, service: string): void {
  const configs = scrapeConfigsIn(draft, service)
  if (configs.length > 0) measure(draft, service, configs)
  const jaeger = jaegerIn(draft)
  if (jaeger?.networks.some((network) => draft.service(service).networks.includes(network)))
    trace(draft, service, jaeger.name)
}
