import { getServerSystem, type Lab } from '../../contract/lab.ts'
import type { SavedFault } from '../../contract/lesson.ts'
import { speaksHttp } from '../../contract/servers.ts'

/** Returns the faults that a reviewer can inject: the lesson's own, and the same three for every service. */
export function offeredFaults(saved: readonly SavedFault[], { services }: Pick<Lab, 'services'>): SavedFault[] {
  const general = services.flatMap(({ name: to }): SavedFault[] => [
    { name: `${to} refuses connections`, spec: { type: 'down' }, scope: { to } },
    {
      name: `${to} responds 3 s late`,
      spec: { type: 'latency', latency: 3000, direction: 'downstream' },
      scope: { to },
    },
    { name: `${to} returns 503`, spec: { type: 'http_abort', httpStatus: 503 }, scope: { to } },
  ])
  return [...saved, ...general.filter(({ name }) => !saved.some((own) => own.name === name))]
}

/** A database or a broker returns no status. */
export function canTakeEffect({ spec, scope }: SavedFault, { services }: Pick<Lab, 'services'>): boolean {
  const callee = services.find(({ name }) => name === scope.to)
  return spec.type !== 'http_abort' || speaksHttp(callee && getServerSystem(callee))
}
