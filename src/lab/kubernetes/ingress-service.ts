import type { LabService } from '../../contract/lab.ts'
import { INGRESS_IMAGE } from '../nginx/image.ts'
import { INGRESS_VOLUME, listIngressRoutes, resolveServicePort } from './ingress.ts'
import type { ReadObject } from './manifests.ts'

/** The Ingress controller, which runs beside the cluster if its first manifests have an Ingress. */
export function ingressController(
  objects: readonly ReadObject[],
  services: readonly LabService[],
  notes: Set<string>,
): LabService[] {
  const all = objects.map(({ object }) => object)
  const ingresses = objects.flatMap(({ object, ...read }) => (object.kind === 'Ingress' ? [{ object, ...read }] : []))
  if (ingresses.length === 0) return []
  for (const { object, file, lineOf } of ingresses) {
    const fallback = object.spec.defaultBackend
    const backends = listIngressRoutes(object).map(({ field, backend }) => ({ field: `${field}.backend`, backend }))
    for (const { field, backend } of [
      ...backends,
      ...(fallback ? [{ field: 'spec.defaultBackend', backend: fallback }] : []),
    ])
      if (resolveServicePort(backend, all) === undefined)
        notes.add(
          `${file}:${lineOf(field)}: there is no Service \`${backend.service.name}\` with the port ${backend.service.port.name ?? backend.service.port.number}, so these requests get 503. Correct the name or the port`,
        )
  }
  const isUsed = [...services, ...all.map(({ metadata }) => metadata)].some(({ name }) => name === 'ingress-nginx')
  const name = isUsed ? 'ingress-nginx-of-the-lab' : 'ingress-nginx'
  const isTaken =
    services.some(({ published }) => published.some(({ host }) => host === 80)) ||
    all.some(
      (one) =>
        one.kind === 'Service' && one.spec.type === 'LoadBalancer' && one.spec.ports.some(({ port }) => port === 80),
    )
  if (isTaken)
    notes.add(
      `${ingresses[0]!.file}:${ingresses[0]!.line}: port 80 of localhost is taken, so reach this Ingress at http://${name}/`,
    )
  const hosts = ingresses.flatMap(({ object }) => listIngressRoutes(object).map(({ host }) => host))
  return [
    {
      name,
      context: '',
      copies: [],
      image: INGRESS_IMAGE,
      broker: 'nginx',
      command: ['nginx'],
      environment: {},
      ports: [80],
      published: isTaken ? [] : [{ host: 80, container: 80 }],
      dependsOn: [],
      healthcheck: null,
      replicas: 1,
      networks: ['default'],
      restart: { after: 'any' },
      // As if each host were in /etc/hosts.
      aliases: [...new Set(hosts)].filter((host) => /^\w/.test(host)).map((host) => ({ name: host })),
      volumes: [{ name: INGRESS_VOLUME, target: '/etc/nginx/conf.d', readOnly: true }],
    },
  ]
}
