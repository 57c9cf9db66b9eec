import { groupBy } from '../../../../lib/group-by.ts'
import type { Cluster } from '../../state.ts'
import type { Arguments } from '../arguments.ts'
import { ALL_NAMESPACES, FILES, NO_HEADERS, SELECTOR, WATCH, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { buildRowCells } from '../output/columns.ts'
import { createPrinter } from '../output/formats.ts'
import { evaluate, parseRelaxedPath, formatJsonValue } from '../output/jsonpath.ts'
import { table } from '../output/layout.ts'
import { compare, fullName, NAMESPACE, type Item } from '../resources.ts'
import { formatLabels } from '../selector.ts'
import { findItems, parseTargets } from '../targets.ts'

export const getCommand: Command = {
  name: 'get',
  summary: 'List objects, or print them in full',
  usage: 'TYPE[,TYPE...] [NAME...] | TYPE/NAME... | -f FILE',
  examples: ['pods -o wide', 'all -l app=orders', 'deployment orders -o yaml', 'events --sort-by=.lastTimestamp'],
  flags: [
    {
      name: 'output',
      short: 'o',
      type: 'text',
      help: 'wide, name, json, yaml, jsonpath=TEMPLATE or custom-columns=TITLE:PATH,...',
    },
    SELECTOR,
    { name: 'field-selector', type: 'text', help: 'Only objects with these fields, such as status.phase=Running.' },
    { name: 'sort-by', type: 'text', help: 'A field to sort by, such as .metadata.creationTimestamp.' },
    { name: 'show-labels', type: 'switch', help: 'Adds a column with all labels.' },
    { name: 'label-columns', short: 'L', type: 'text', help: 'Adds a column for each of these labels.' },
    { name: 'ignore-not-found', type: 'switch', help: 'A missing object is no error.' },
    NO_HEADERS,
    ALL_NAMESPACES,
    ...FILES,
    WATCH,
  ],
  run(session, args) {
    if (args.words.length === 0 && args.all('filename').length === 0) {
      session.warn(
        'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n',
      )
      throw new Failure("Required resource not specified.\nSee 'kubectl get -h' for help and examples")
    }
    const output = args.text('output') ?? ''
    const printer = output === '' || output === 'wide' ? null : createPrinter(output, !args.on('no-headers'))
    const targets = parseTargets(session, args)
    const items = sortedBy(args.text('sort-by'), findItems(session, args, targets))
    if (items.some(({ kind }) => kind === 'Endpoints'))
      session.warn('Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice')
    const single = targets.length === 1 && targets[0]!.name !== undefined
    if (items.length === 0 && (single || args.on('ignore-not-found'))) return
    if (printer) session.stdout += printer(items, single)
    else if (items.length > 0) {
      const withKind = new Set(targets.map(({ kind }) => kind)).size > 1
      const tables = [...groupBy(items, ({ kind }) => kind).values()]
      session.stdout += tables
        .map((group) => tableOf(session.cluster, group, args, withKind))
        .join(args.on('no-headers') ? '' : '\n')
    } else if (session.failures.length === 0)
      session.warn(args.on('all-namespaces') ? 'No resources found' : `No resources found in ${NAMESPACE} namespace.`)
  },
}

function tableOf(c: Cluster, items: Item[], args: Arguments, withKind: boolean): string {
  const shown = args.all('label-columns').flatMap((keys) => keys.split(','))
  const rows = items.map((item) => {
    const { name, labels = {} } = item.metadata
    return [
      ...(args.on('all-namespaces') ? [['NAMESPACE', NAMESPACE]] : []),
      ...Object.entries(buildRowCells(c, item, withKind ? fullName(item) : name, args.text('output') === 'wide')),
      ...shown.map((key) => [key.split('/').at(-1)!.toUpperCase(), Object.hasOwn(labels, key) ? labels[key] : '']),
      ...(args.on('show-labels') ? [['LABELS', formatLabels(labels)]] : []),
    ]
  })
  const titles = args.on('no-headers') ? [] : [rows[0]!.map(([title]) => String(title))]
  return table([...titles, ...rows.map((row) => row.map(([, cell]) => String(cell)))])
}

function sortedBy(field: string | undefined, items: Item[]): Item[] {
  if (!field || items.length === 0) return items
  const path = parseRelaxedPath(field)
  const keyed = items.map((item) => ({ item, key: evaluate(path, item)[0] }))
  if (keyed.every(({ key }) => key === undefined))
    throw new Failure(`couldn't find any field with path ${quoted(field)} in the list of objects`)
  const keyOf = (key: unknown): string | number => (typeof key === 'number' ? key : formatJsonValue(key ?? ''))
  return keyed.sort((a, b) => compare(keyOf(a.key), keyOf(b.key))).map(({ item }) => item)
}
