import { listProcessNames, type Lab } from '../../src/contract/lab.ts'
import { listProjectLinks, type ProjectLink } from '../../src/lab/export/proxy-links.ts'

/**
 * Loopback addresses that represent a project's machines (Linux provides all of 127.0.0.0/8). Each program has one, and
 * so does each link from a program to a service. Ports are the same as in containers, and each program resolves names
 * in its own way (container.ts).
 */
export interface Addresses {
  links: ProjectLink[]
  /** Returns the host of a program. */
  own(process: string): string
  /** Return host:port of the start of a link (toxiproxy), and of the tap behind toxiproxy. */
  listen(link: ProjectLink): string
  tap(link: ProjectLink): string
  /** Returns host:port of each process of a service. */
  real(link: ProjectLink): Record<string, string>
  /** Returns the /etc/hosts of a program. */
  hosts(process: string): string
}

export function addressesOf(lab: Lab, brokers: ReadonlyMap<string, string>, base: string): Addresses {
  const programs = lab.services.filter(({ broker }) => broker === undefined).flatMap(listProcessNames)
  const links = listProjectLinks(lab)
  const ways = [...new Set(links.map(({ from, to }) => `${from} ${to}`))]
  const own = (process: string) => `${base}.${10 + programs.indexOf(process)}`
  const host = ({ from, to }: ProjectLink, first: number) => `${base}.${first + ways.indexOf(`${from} ${to}`)}`
  return {
    links,
    own,
    listen: (link) => `${host(link, 100)}:${link.port}`,
    tap: (link) => `${host(link, 170)}:${link.port}`,
    real: ({ to, port }) =>
      Object.fromEntries(
        listProcessNames(lab.services.find(({ name }) => name === to)!).map((process) => [
          process,
          brokers.get(process) ?? `${own(process)}:${port}`,
        ]),
      ),
    hosts: (process) =>
      [
        '127.0.0.1 localhost',
        ...links.filter(({ from }) => from === process).map((link) => `${host(link, 100)} ${link.to}`),
        '',
      ].join('\n'),
  }
}
