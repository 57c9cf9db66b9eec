import { stringify } from 'yaml'
import { splitAt } from '../arguments.ts'
import { Failure, quoted } from '../failure.ts'
import { fullName, type Item } from '../resources.ts'
import { evaluate, parseRelaxedPath, parseTemplate, render, sortKeysDeep, formatJsonValue } from './jsonpath.ts'
import { table } from './layout.ts'

/** `single`: the command named one object, which is then printed without a List around it. */
type Printer = (items: Item[], single: boolean) => string

const whole = (items: Item[], single: boolean): unknown =>
  sortKeysDeep(single ? items[0] : { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } })

/** YAML 1.1 quotes what Go's library does, such as times and "yes". */
export const asYaml = (value: unknown): string => stringify(value, { version: '1.1', indentSeq: false, lineWidth: 0 })

/** The printer for a value of --output other than a table. */
export function createPrinter(output: string, headers = true): Printer {
  const [format, template] = splitAt(output, '=')
  if (output === 'name') return (items) => items.map((item) => `${fullName(item)}\n`).join('')
  if (output === 'json') return (items, single) => `${JSON.stringify(whole(items, single), null, 4)}\n`
  if (output === 'yaml') return (items, single) => asYaml(whole(items, single))
  if (format === 'custom-columns') return customColumns(template, headers)
  if (format !== 'jsonpath')
    throw new Failure(
      `unable to match a printer suitable for the output format ${quoted(output)}, allowed formats are: custom-columns,json,jsonpath,name,wide,yaml`,
    )
  if (!template) throw new Failure('template format specified but no template given')
  const nodes = parseTemplate(template)
  return (items, single) => render(nodes, whole(items, single))
}

function customColumns(spec: string | undefined, headers: boolean): Printer {
  if (!spec) throw new Failure('custom-columns format specified but no custom columns given')
  const columns = spec.split(',').map((column) => {
    const [title, path] = splitAt(column, ':')
    if (path === undefined)
      throw new Failure(`unexpected custom-columns spec: ${column}, expected <header>:<json-path-expr>`)
    return { title, path: parseRelaxedPath(path) }
  })
  return (items) =>
    table([
      ...(headers ? [columns.map(({ title }) => title)] : []),
      ...items.map((item) =>
        columns.map(({ path }) => evaluate(path, item).map(formatJsonValue).join(',') || '<none>'),
      ),
    ])
}
