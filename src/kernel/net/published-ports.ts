import type { Kernel } from '../kernel.ts'

/** The ports of `localhost` on the learner's machine: those of `ports:`, and those of a cluster's Services. */
const allPublished = ({ request, cluster }: Kernel): { host: number; service: string; port: number }[] => [
  ...request.lab.services.flatMap(({ name, published, workload }) =>
    workload ? [] : published.map(({ host, container }) => ({ host, service: name, port: container })),
  ),
  ...(cluster?.plane.published(cluster.host) ?? []),
]

export const publishedAt = (k: Kernel, host: number): { service: string; port: number } | null =>
  allPublished(k).find((one) => one.host === host) ?? null

/** Says why nothing listens on a port of `localhost`. */
export function explainUnpublishedPort(k: Kernel, port: number): string {
  const owner = k.request.lab.omitted?.find(({ published }) => published.includes(port))
  const why = owner
    ? `port ${port} belongs to \`${owner.name}\`, which the lab leaves out`
    : `no service publishes port ${port}`
  const all = allPublished(k).map(({ host, service }) => `${host} (${service})`)
  if (all.length > 0) return `${why}; published are ${all.join(', ')}`
  return `${why}; ${owner ? 'call the other services by their names' : 'the lab publishes none'}`
}
