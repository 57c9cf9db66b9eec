import { findClosestName, type SourceLocation, type Problems } from '../problems.ts'
import { numberText, type ListTree, type MapTree, type ScalarTree, type Tree } from '../yaml/tree.ts'

/** Why a name has no value, and the way out. */
export interface UnresolvedName {
  message: string
  help: string
}

/** What the functions of a template refer to. */
export interface Scope {
  problems: Problems
  /** A parameter, a resource, or one of AWS's own names such as AWS::Region. null: AWS::NoValue. */
  ref(name: string): Tree | string | null | UnresolvedName
  /** An attribute of a resource, such as its ARN. */
  attribute(resource: string, attribute: string): string | UnresolvedName
  condition(name: string): boolean | UnresolvedName
  mapping(names: readonly string[]): Tree | UnresolvedName
}

/** A call of a function in either form: `!Ref Name` or `Ref: Name`. */
interface Call {
  name: string
  argument: Tree
}

/** The call that a value consists of, or null if it is a plain value. */
export function parseIntrinsicCall(tree: Tree): Call | null {
  if (tree.tag !== undefined) {
    const { tag, ...argument } = tree
    return { name: tag, argument }
  }
  if (tree.kind !== 'map' || tree.entries.size !== 1) return null
  const [name, entry] = [...tree.entries][0]!
  return name === 'Ref' || name.startsWith('Fn::') ? { name: name.replace('Fn::', ''), argument: entry.value } : null
}

/**
 * The plain value of a tree, with all functions called. null: it has no value and is left out. Source:
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
 */
export function evaluate(tree: Tree, key: string, scope: Scope): Tree | null {
  const call = parseIntrinsicCall(tree)
  if (call) return run(call, tree, key, scope)
  if (tree.kind === 'scalar') return tree
  if (tree.kind === 'list')
    return { ...tree, items: tree.items.flatMap((item, i) => evaluate(item, `${key}.${i}`, scope) ?? []) }
  const entries = [...tree.entries].flatMap(([name, entry]) => {
    const value = evaluate(entry.value, `${key}.${name}`, scope)
    return value === null ? [] : [[name, { ...entry, value }] as const]
  })
  return { ...tree, entries: new Map(entries) }
}

/** The text of a plain value; undefined for a list, a map or nothing. */
export const getScalarText = (tree: Tree | null | undefined): string | undefined =>
  tree?.kind === 'scalar' && tree.value !== null ? numberText(tree) : undefined

type Run = (argument: Tree, call: Calling) => Tree | string | null | UnresolvedName

/** Where a function is called. */
interface Calling {
  at: Tree
  key: string
  scope: Scope
}

const isUnknown = (value: Tree | string | null | UnresolvedName): value is UnresolvedName =>
  typeof value === 'object' && value !== null && 'message' in value
const scalar = ({ line, from }: Tree, value: string): ScalarTree => ({ kind: 'scalar', line, from, value })

function run({ name, argument }: Call, at: Tree, key: string, scope: Scope): Tree | null {
  const known = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name]! : undefined
  const value = known ? known(argument, { at, key, scope }) : unsupported(name)
  if (!isUnknown(value)) return typeof value === 'string' ? scalar(at, value) : value
  scope.problems.add(at, key, value.message, value.help)
  return scalar(at, 'unknown')
}

const FUNCTIONS: Record<string, Run> = {
  Ref: (argument, { scope }) => scope.ref(getScalarText(argument) ?? ''),
  GetAtt(argument, { scope }) {
    const names =
      argument.kind === 'list'
        ? argument.items.map((item) => getScalarText(item) ?? '')
        : (getScalarText(argument) ?? '').split('.')
    return scope.attribute(names[0] ?? '', names.slice(1).join('.'))
  },
  Sub: substitute,
  Join(argument, call) {
    const [separator, texts] = argumentsOf(argument, call)
    const items = texts?.kind === 'list' ? texts.items.map((item) => getScalarText(item)) : []
    return texts?.kind === 'list' && !items.includes(undefined)
      ? items.join(getScalarText(separator) ?? '')
      : malformed('Join', '!Join ["-", [orders, !Ref Stage]]')
  },
  Split(argument, call) {
    const [separator, text] = argumentsOf(argument, call)
    const whole = getScalarText(text)
    if (whole === undefined) return malformed('Split', '!Split [",", !Ref Names]')
    return {
      kind: 'list',
      line: call.at.line,
      from: call.at.from,
      items: whole.split(getScalarText(separator) ?? ',').map((part) => scalar(call.at, part)),
    }
  },
  Select(argument, call) {
    const [index, list] = argumentsOf(argument, call)
    const item = list?.kind === 'list' ? list.items[Number(getScalarText(index) ?? NaN)] : undefined
    return item ?? malformed('Select', '!Select [0, [first, second]], with an index that the list has')
  },
  If(argument, { key, scope }) {
    const [name, then, otherwise] = argument.kind === 'list' ? argument.items : []
    if (!then || !otherwise) return malformed('If', '!If [IsProduction, 1024, 128]')
    const holds = scope.condition(getScalarText(name) ?? '')
    return typeof holds === 'boolean' ? evaluate(holds ? then : otherwise, key, scope) : holds
  },
  FindInMap(argument, call) {
    const names = argumentsOf(argument, call).map((item) => getScalarText(item) ?? '')
    return names.length < 3
      ? malformed('FindInMap', '!FindInMap [Sizes, !Ref Stage, Memory]')
      : call.scope.mapping(names)
  },
  Base64(argument, { key, scope }) {
    const text = getScalarText(evaluate(argument, key, scope))
    return text === undefined
      ? malformed('Base64', '!Base64 text')
      : btoa(String.fromCodePoint(...new TextEncoder().encode(text)))
  },
  GetAZs: (_argument, { at }) => ({
    kind: 'list',
    line: at.line,
    from: at.from,
    items: ['a', 'b', 'c'].map((zone) => scalar(at, `us-east-1${zone}`)),
  }),
  ImportValue(argument, { key, scope }) {
    const name = getScalarText(evaluate(argument, key, scope))
    return {
      message: `a lab has no other stacks, so \`${name ?? 'this value'}\` cannot be imported`,
      help: 'Write the value itself, or make it a parameter with a Default.',
    }
  },
}

const malformed = (name: string, example: string): UnresolvedName => ({
  message: `\`${name}\` cannot be read`,
  help: `For example: ${example}`,
})

function unsupported(name: string): UnresolvedName {
  const near = findClosestName(name, Object.keys(FUNCTIONS))
  return {
    message: `a lab does not know the function \`${name}\``,
    help: `${near ? `Did you mean !${near}? ` : ''}Write the value itself. Supported: ${Object.keys(FUNCTIONS).join(', ')}.`,
  }
}

/** The arguments of a function that takes several, each with its own functions called. */
function argumentsOf(argument: Tree, { key, scope }: Calling): Tree[] {
  return argument.kind === 'list' ? argument.items.flatMap((item, i) => evaluate(item, `${key}.${i}`, scope) ?? []) : []
}

/** `!Sub text with ${Name}`, or `!Sub [text, {Name: value}]` */
function substitute(argument: Tree, { key, scope }: Calling): string | UnresolvedName {
  const [template, own] = argument.kind === 'list' ? argument.items : [argument]
  const text = getScalarText(template)
  if (text === undefined) return malformed('Sub', '!Sub "orders-${Stage}"')
  const values = own?.kind === 'map' ? own : undefined
  let unknown: UnresolvedName | null = null
  const whole = text.replace(/\$\{(!?)([^}]*)\}/g, (_whole, literal: string, name: string) => {
    if (literal !== '') return `\${${name}}`
    const value = valueIn(name.trim(), values, key, scope)
    if (typeof value === 'string') return value
    unknown ??= value
    return ''
  })
  return unknown ?? whole
}

function valueIn(name: string, own: MapTree | undefined, key: string, scope: Scope): string | UnresolvedName {
  const given = own?.entries.get(name)
  const dot = name.indexOf('.')
  const value = given
    ? evaluate(given.value, key, scope)
    : dot < 0
      ? scope.ref(name)
      : scope.attribute(name.slice(0, dot), name.slice(dot + 1))
  if (isUnknown(value)) return value
  const text = typeof value === 'string' ? value : getScalarText(value)
  return text ?? { message: `\`${name}\` is no text`, help: 'A list cannot be part of a text: use !Join.' }
}

/** Whether a condition holds: `!Equals [!Ref Stage, prod]` and what And, Or, Not and Condition make of such. */
export function holds(tree: Tree, key: string, scope: Scope): boolean {
  const only = tree.kind === 'map' ? tree.entries.get('Condition') : undefined
  const call = only ? { name: 'Condition', argument: only.value } : parseIntrinsicCall(tree)
  const items = call?.argument.kind === 'list' ? (call.argument as ListTree).items : []
  const each = (): boolean[] => items.map((item) => holds(item, key, scope))
  switch (call?.name) {
    case 'Equals': {
      const [one, other] = items.map((item) => getScalarText(evaluate(item, key, scope)) ?? '')
      return one === other
    }
    case 'And':
      return each().every(Boolean)
    case 'Or':
      return each().some(Boolean)
    case 'Not':
      return !each()[0]
    case 'Condition':
      return orReport(scope.condition(getScalarText(call.argument) ?? ''), tree, key, scope.problems)
    default:
      scope.problems.add(tree, key, 'this is no condition', 'For example: IsProduction: !Equals [!Ref Stage, prod]')
      return false
  }
}

export function orReport(
  value: boolean | UnresolvedName,
  place: SourceLocation,
  key: string,
  problems: Problems,
): boolean {
  if (typeof value === 'boolean') return value
  problems.add(place, key, value.message, value.help)
  return false
}
