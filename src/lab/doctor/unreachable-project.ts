import type { Finding } from '../../contract/doctor.ts'
import { getFileText, type Files } from '../../contract/files.ts'
import { hasProgram, getServerSystem, type Lab } from '../../contract/lab.ts'
import { formatCodeList } from '../problems.ts'
import { listPythonPrograms, SERVERS } from './programs.ts'

const LOCAL_ADDRESS = /\bhttps?:\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?![\w.-]*\w)(?::(\d+))?/g

/** [P35] A project that people reach only through services that are left out, by its ports or by its README. */
export function unreachableProjectFindings({ services, omitted = [] }: Lab, files: Files): Finding[] {
  const own = services.filter((service) => hasProgram(service) || getServerSystem(service) === 'nginx')
  // A worker needs no door, and a tool such as Flower is none.
  const [server] = own.filter(
    (service) => service.ports.length > 0 || listPythonPrograms(service).some(({ name }) => SERVERS.includes(name)),
  )
  const open = own.flatMap(({ published }) => published.map(({ host }) => host))
  const named = portsInReadme(files)
  if (!server || open.some((port) => named.has(port))) return []
  const isUsed = (port: number): boolean => open.length === 0 || named.has(port)
  const doors = omitted.filter(({ published }) => published.some(isUsed))
  if (doors.length === 0) return []
  const ports = doors.flatMap(({ published }) => published.filter(isUsed))
  const closed = `Nothing responds at ${ports.map((port) => `localhost:${port}`).join(', ')}, because the lab runs without ${formatCodeList(doors.map(({ name }) => name))}`
  if (open.length === 0)
    return [
      {
        kind: 'blocker',
        message: `${closed}, and no Python service publishes a port.`,
        wayOut: `Give \`${server.name}\` a published port with \`ports\`, or call it by name.`,
      },
    ]
  return [
    {
      kind: 'blocker',
      ...named.get(ports[0]!),
      message: `${closed}.`,
      wayOut: `Send your requests to ${open.map((port) => `localhost:${port}`).join(' or ')} instead.`,
    },
  ]
}

/** The ports of the local addresses that the README gives, each with its first place. */
function portsInReadme(files: Files): Map<number, { file: string; line: number }> {
  const places = Object.keys(files)
    .filter((file) => /^readme(\.\w+)?$/i.test(file))
    .flatMap((file) =>
      (getFileText(files, file) ?? '').split('\n').flatMap((text, i) =>
        [...text.matchAll(LOCAL_ADDRESS)].map(([address, port]) => {
          const usual = address.startsWith('https') ? 443 : 80
          return [Number(port ?? usual), { file, line: i + 1 }] as const
        }),
      ),
    )
  return new Map(places.toReversed())
}
