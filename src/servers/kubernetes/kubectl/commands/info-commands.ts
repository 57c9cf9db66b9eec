import { NO_HEADERS, WATCH, type Command } from '../command.ts'
import { lastSeen } from '../describe/parts.ts'
import { Failure } from '../failure.ts'
import { table } from '../output/layout.ts'
import { compare, NAMESPACE, RESOURCES } from '../resources.ts'
import { parseTargets } from '../targets.ts'

export const eventsCommand: Command = {
  name: 'events',
  summary: 'List events, the latest last',
  usage: '[--for TYPE/NAME]',
  examples: ['--for deployment/orders', '--types=Warning'],
  flags: [
    { name: 'for', type: 'text', help: 'Only the events of this object.' },
    { name: 'types', type: 'text', help: 'Normal or Warning.' },
    NO_HEADERS,
    WATCH,
  ],
  run(session, args) {
    const object = args.text('for')
    if (args.words.length > 0 || (object && !object.includes('/')))
      throw new Failure('--for must be in resource/name form')
    const target = object ? parseTargets(session, args, [object])[0] : undefined
    const types = args.text('types')?.toLowerCase().split(',') ?? ['normal', 'warning']
    if (types.some((type) => type !== 'normal' && type !== 'warning'))
      throw new Failure('valid --types are Normal or Warning')
    const rows = session.cluster.state.events
      .filter(
        ({ kind, name, type }) =>
          types.includes(type.toLowerCase()) && (!target || (target.kind === kind && target.name === name)),
      )
      .sort((a, b) => a.last - b.last)
      .map((event) => [
        lastSeen(session.cluster, event),
        event.type,
        event.reason,
        `${event.kind}/${event.name}`,
        event.message.trim(),
      ])
    if (rows.length === 0) return session.warn(`No events found in ${NAMESPACE} namespace.`)
    session.stdout += table([
      ...(args.on('no-headers') ? [] : [['LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE']]),
      ...rows,
    ])
  },
}

export const apiResourcesCommand: Command = {
  name: 'api-resources',
  summary: 'List the types of object that a lab has',
  usage: '',
  examples: [],
  flags: [],
  run(session) {
    const group = (apiVersion: string): string => (apiVersion === 'v1' ? '' : apiVersion)
    const rows = RESOURCES.toSorted(
      (a, b) => compare(group(a.apiVersion), group(b.apiVersion)) || compare(a.plural, b.plural),
    )
    session.stdout += table([
      ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND'],
      ...rows.map(({ plural, short = '', apiVersion, kind }) => [plural, short, apiVersion, 'true', kind]),
    ])
  },
}

export const versionCommand: Command = {
  name: 'version',
  summary: 'Print the version of Kubernetes that a lab follows',
  usage: '',
  examples: [],
  flags: [{ name: 'client', type: 'switch', help: 'Only that of kubectl.' }],
  run(session, args) {
    for (const side of args.on('client') ? ['Client'] : ['Client', 'Server'])
      session.print(`${side} Version: v1.34.3+faultline`)
  },
}
