import { formatCodeList, findClosestName, type Problems } from '../problems.ts'
import { getParentFolder } from '../paths.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readText } from '../read-text.ts'
import { readTree, type Entry, type MapTree, type Tree } from '../yaml/tree.ts'
import {
  parseIntrinsicCall,
  evaluate,
  holds,
  orReport,
  getScalarText,
  type Scope,
  type UnresolvedName,
} from './intrinsics.ts'
import { resolveGetAtt, getImplicitResourceType, PSEUDO_PARAMETERS, resolveRef } from './names.ts'
import { readParameters } from './parameters.ts'
import { checkSpelling } from './spelling.ts'

/**
 * A resource whose condition holds. Functions in its properties are called when they are read, because many properties
 * have no effect in a lab.
 */
export interface Resource {
  id: string
  type: string
  line: number
  properties: MapTree
  metadata?: Tree
}

export interface Template {
  resources: ReadonlyMap<string, Resource>
  scope: Scope
  problems: Problems
  files: LabFiles
  /** The template's folder, to which its paths are relative. */
  base: string
}

const EXAMPLE =
  'Resources: {Hello: {Type: AWS::Serverless::Function, Properties: {CodeUri: hello/, Handler: app.handler, Runtime: python3.14}}}'

/** Reads a SAM or CloudFormation template. null if it cannot be read, with the reason in `problems`. */
export function readTemplate(files: LabFiles, path: string, problems: Problems): Template | null {
  const tree = readTree(readText(files, path, problems) ?? '', problems, null, getParentFolder(path))
  if (!tree) return null
  const written = tree.kind === 'map' ? tree.entries.get('Resources')?.value : undefined
  if (tree.kind !== 'map' || written?.kind !== 'map') {
    problems.add(written ?? tree, 'Resources', 'a template needs a map of `Resources`', `For example: ${EXAMPLE}`)
    return null
  }
  const scope = scopeOf(tree, written, readParameters(tree.entries.get('Parameters'), files, path, problems), problems)
  const globals = tree.entries.get('Globals')?.value
  checkSpelling('template', tree, '', problems)
  checkSpelling('globals', globals, 'Globals', problems)
  const own = [...written.entries].flatMap(([id, entry]) => readResource(id, entry, scope) ?? [])
  const bare: MapTree = { kind: 'map', line: 1, from: tree.from, entries: new Map() }
  const resources = [...own, ...APIS_OF_SAM.map(([id, type]) => ({ id, type, line: 1, properties: bare }))]
  return {
    resources: new Map(resources.map((one) => [one.id, { ...one, properties: withGlobals(one, globals) }])),
    scope,
    problems,
    files,
    base: getParentFolder(path),
  }
}

/** The APIs that SAM adds for events that name none. */
const APIS_OF_SAM = [
  ['ServerlessHttpApi', 'AWS::Serverless::HttpApi'],
  ['ServerlessRestApi', 'AWS::Serverless::Api'],
] as const

function readResource(id: string, { line, from, value }: Entry, scope: Scope): Resource | null {
  const key = `Resources.${id}`
  const entry = (name: string): Tree | undefined => (value.kind === 'map' ? value.entries.get(name)?.value : undefined)
  checkSpelling('resource', value, key, scope.problems)
  const [type, condition, properties, metadata] = [
    entry('Type'),
    entry('Condition'),
    entry('Properties'),
    entry('Metadata'),
  ]
  if (type?.kind !== 'scalar' || typeof type.value !== 'string') {
    scope.problems.add(
      { line, from },
      key,
      `the resource \`${id}\` has no type`,
      'For example: Type: AWS::Serverless::Function',
    )
    return null
  }
  if (
    condition?.kind === 'scalar' &&
    !orReport(scope.condition(String(condition.value)), condition, `${key}.Condition`, scope.problems)
  )
    return null
  if (properties && properties.kind !== 'map' && !(properties.kind === 'scalar' && properties.value === null)) {
    scope.problems.add(
      properties,
      `${key}.Properties`,
      '`Properties` must be a map',
      'For example: Properties: {Handler: app.handler}',
    )
  }
  const own: MapTree = properties?.kind === 'map' ? properties : { kind: 'map', line, from, entries: new Map() }
  return { id, type: type.value, line, properties: own, ...(metadata ? { metadata } : {}) }
}

/**
 * The properties with those of `Globals` under them: maps are merged, and lists joined. Source:
 * https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-specification-template-anatomy-globals.html
 */
function withGlobals({ type, properties }: Resource, globals: Tree | undefined): MapTree {
  const section = /^AWS::Serverless::(\w+)$/.exec(type)?.[1]
  const common = globals?.kind === 'map' && section !== undefined ? globals.entries.get(section)?.value : undefined
  return common?.kind === 'map' ? (merged(common, properties) as MapTree) : properties
}

function merged(under: Tree, over: Tree): Tree {
  if (parseIntrinsicCall(under) || parseIntrinsicCall(over)) return over
  if (under.kind === 'list' && over.kind === 'list') return { ...over, items: [...under.items, ...over.items] }
  if (under.kind !== 'map' || over.kind !== 'map') return over
  const entries = new Map(under.entries)
  for (const [name, entry] of over.entries) {
    const below = entries.get(name)
    entries.set(name, below ? { ...entry, value: merged(below.value, entry.value) } : entry)
  }
  return { ...over, entries }
}

function scopeOf(
  tree: MapTree,
  resources: MapTree,
  parameters: ReturnType<typeof readParameters>,
  problems: Problems,
): Scope {
  const section = (name: string): ReadonlyMap<string, Entry> => {
    const value = tree.entries.get(name)?.value
    return value?.kind === 'map' ? value.entries : new Map()
  }
  const [conditions, mappings] = [section('Conditions'), section('Mappings')]
  const typeOf = (id: string): string | undefined => {
    const value = resources.entries.get(id)?.value
    const type = value?.kind === 'map' ? value.entries.get('Type')?.value : undefined
    return type?.kind === 'scalar' ? String(type.value) : getImplicitResourceType(id, resources)
  }
  const open = new Set<string>()
  const nameOf = (id: string): string => {
    const [value, type] = [resources.entries.get(id)?.value, typeOf(id)]
    const properties = value?.kind === 'map' ? value.entries.get('Properties')?.value : undefined
    const written = properties?.kind === 'map' ? properties.entries.get(NAME_OF[type ?? ''] ?? '')?.value : undefined
    if (properties?.kind !== 'map' || open.has(`Resources.${id}`)) return id
    open.add(`Resources.${id}`)
    const given = written && getScalarText(evaluate(written, `Resources.${id}.Properties`, scope))
    open.delete(`Resources.${id}`)
    const [whole, isFifo] = [
      given ?? id,
      FIFO.some((property) => getScalarText(properties!.entries.get(property)?.value) === 'true'),
    ]
    return isFifo && !whole.endsWith('.fifo') ? `${whole}.fifo` : whole
  }
  const scope: Scope = {
    problems,
    ref(name) {
      if (Object.hasOwn(PSEUDO_PARAMETERS, name)) return PSEUDO_PARAMETERS[name]!
      const type = typeOf(name)
      return (
        parameters.get(name) ??
        (type === undefined
          ? unknownName(name, [...parameters.keys(), ...resources.entries.keys()])
          : resolveRef(type, name, nameOf(name)))
      )
    },
    attribute(id, attribute) {
      const type = typeOf(id)
      return type === undefined
        ? unknownName(id, [...resources.entries.keys()])
        : resolveGetAtt(type, id, nameOf(id), attribute)
    },
    condition(name) {
      const condition = conditions.get(name)
      if (!condition) return unknownName(name, [...conditions.keys()], 'condition')
      if (open.has(name))
        return { message: `the condition \`${name}\` refers to itself`, help: 'Remove one of these references.' }
      open.add(name)
      const answer = holds(condition.value, `Conditions.${name}`, scope)
      open.delete(name)
      return answer
    },
    mapping(names) {
      const found = names
        .slice(1)
        .reduce<Tree | undefined>(
          (at, name) => (at?.kind === 'map' ? at.entries.get(name)?.value : undefined),
          mappings.get(names[0]!)?.value,
        )
      return (
        found ?? {
          message: `\`Mappings\` has no ${names.join('.')}`,
          help: `Add it, or correct the names. The maps here: ${formatCodeList([...mappings.keys()]) || 'none'}.`,
        }
      )
    },
  }
  return scope
}

/** With these a queue or a topic keeps its order, and has a name that says so. */
const FIFO = ['FifoQueue', 'FifoTopic']

/** The property that gives a resource a name of its own. */
const NAME_OF: Readonly<Record<string, string>> = {
  'AWS::Serverless::Function': 'FunctionName',
  'AWS::Lambda::Function': 'FunctionName',
  'AWS::SQS::Queue': 'QueueName',
  'AWS::SNS::Topic': 'TopicName',
  'AWS::DynamoDB::Table': 'TableName',
  'AWS::Serverless::SimpleTable': 'TableName',
  'AWS::S3::Bucket': 'BucketName',
}

function unknownName(name: string, names: readonly string[], what = 'parameter or resource'): UnresolvedName {
  const near = findClosestName(name, names)
  return {
    message: `there is no ${what} \`${name}\``,
    help: `${near ? `Did you mean \`${near}\`? ` : ''}The names here: ${formatCodeList(names) || 'none'}.`,
  }
}
