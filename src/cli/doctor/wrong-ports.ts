import type { Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import { getServerSystem, type LabService } from '../../contract/lab.ts'

/** The ports on which each service has listened in a trial run. */
export type ListeningPorts = ReadonlyMap<LabService, ReadonlySet<number>>

const ADDRESS_IN_URL = /\/\/(?:[^/@\s]*@)?([\w.-]+):(\d+)/g

/**
 * [P35] Finds the variables of a service that name another service with a port on which that does not listen. The trial
 * may never make the call. A server is left out, because the lab's may lack a port that the real one has.
 */
export function findWrongPorts({ name, environment }: LabService, listening: ListeningPorts, files: Files): Finding[] {
  return Object.entries(environment).flatMap(([variable, value]) =>
    [...value.matchAll(ADDRESS_IN_URL)].flatMap(([, host, port]): Finding[] => {
      const [callee, ports] = [...listening].find(([service]) => service.name === host) ?? []
      if (!callee || !ports?.size || ports.has(Number(port))) return []
      if (callee.workload || getServerSystem(callee) || !isRead(variable, files)) return []
      return [
        {
          kind: 'blocker',
          message: `\`${variable}\` sends \`${name}\` to ${host}:${port}, but \`${host}\` listens on port ${[...ports].join(', ')}.`,
          wayOut: 'Services call each other on the port that the program listens on, not on a published port.',
        },
      ]
    }),
  )
}

/** pydantic's settings read a variable in any case. */
const isRead = (variable: string, files: Files): boolean =>
  Object.entries(files).some(
    ([path, text]) =>
      path.endsWith('.py') && typeof text === 'string' && text.toLowerCase().includes(variable.toLowerCase()),
  )

/** [P35] The way out for a service that was refused at these ports of its own container, if another service has one. */
export function suggestServiceHost(
  caller: LabService,
  refused: ReadonlySet<number>,
  listening: ListeningPorts,
): string | undefined {
  for (const port of refused) {
    const [owner] = [...listening].find(([service, ports]) => service !== caller && ports.has(port)) ?? []
    if (owner && !listening.get(caller)!.has(port))
      return `In a container, \`localhost\` means the container itself. To reach \`${owner.name}\`, connect to ${owner.name}:${port}.`
  }
  return undefined
}
