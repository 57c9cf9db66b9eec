import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { isCallExpression, isIdentifier, type Node } from 'typescript/ast'
import { API, SignatureKind, SymbolFlags, TypeFlags, type Checker, type Project, type Type } from 'typescript/sync'
import { ROOT } from '../../../src/node/system/paths.ts'
import type { Definition } from './definitions.ts'
import type { Shape } from './shape.ts'

const BUILT_IN = new Map([
  ['Uint8Array', 'bytes'],
  ['Date', 'date'],
  ['Response', 'not JSON'],
])

/** Loads a project of only these files, which is much faster than the whole. */
function withProject<T>(files: string[], read: (project: Project) => T): T {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-surface-'))
  const project = path.join(folder, 'tsconfig.json')
  const compilerOptions = { types: ['node'], typeRoots: [path.join(ROOT, 'node_modules/@types')] }
  const settings = { extends: path.join(ROOT, 'tsconfig.json'), compilerOptions, include: [] }
  fs.writeFileSync(project, JSON.stringify({ ...settings, files: files.map((file) => path.join(ROOT, file)) }))
  const api = new API({ cwd: ROOT })
  try {
    return read(api.createSnapshot({ openProjects: [project] }).getProjects()[0]!)
  } finally {
    api.close()
    fs.rmSync(folder, { recursive: true })
  }
}

/** Asks the compiler for the shapes of types or constants. This is for formats that are written without a schema. */
export const shapesOfTypes = (wanted: Record<string, Definition>): Record<string, Shape> =>
  withProject(
    Object.values(wanted).map(([file]) => file),
    ({ checker }) => {
      const types = Object.entries(wanted).map(([name, definition]) => [name, typeOf(checker, definition)] as const)
      const names = new Map(types.map(([name, type]) => [type.id, name]))
      return Object.fromEntries(types.map(([name, type]) => [name, shapeOf(checker, type, names, [])]))
    },
  )

export interface CallSite {
  file: string
  /** The source of the call's first argument. */
  text: string
  /** The shape of that argument; with `method`, of what its method of that name resolves to. */
  shape: Shape
}

/** Finds every call of a function in these files. `named`: types that other snapshots pin. */
export const callsOf = (
  callee: string,
  files: string[],
  { method, named = {} }: { method?: string; named?: Record<string, Definition> },
): CallSite[] =>
  withProject(files, ({ checker, program }) =>
    files.flatMap((file) => {
      const source = program.getSourceFile(path.join(ROOT, file))!
      const names = new Map(Object.entries(named).map(([name, one]) => [typeOf(checker, one).id, name]))
      const found: Node[] = []
      const visit = (node: Node): void => {
        if (isCallExpression(node) && isIdentifier(node.expression) && node.expression.text === callee)
          found.push(node.arguments[0]!)
        node.forEachChild(visit)
      }
      visit(source)
      return found.map((argument) => {
        const type = checker.getTypeAtLocation(argument)!
        const shape = shapeOf(checker, method === undefined ? type : resultOf(checker, type, method), names, [])
        return { file, text: source.text.slice(argument.pos, argument.end), shape }
      })
    }),
  )

function resultOf(checker: Checker, object: Type, method: string): Type {
  const symbol = checker.getPropertiesOfType(object).find(({ name }) => name === method)!
  const [signature] = checker.getSignaturesOfType(checker.getTypeOfSymbol(symbol)!, SignatureKind.Call)
  const promise = checker.getReturnTypeOfSignature(signature!)!
  return promise.isTypeReference() ? checker.getTypeArguments(promise)[0]! : promise
}

function typeOf(checker: Checker, [file, name]: Definition): Type {
  const source = fs.readFileSync(path.join(ROOT, file), 'utf8')
  const position = source.search(new RegExp(String.raw`(?<=^\s*(export )?(interface|type|const) )${name}\b`, 'm'))
  const type = position < 0 ? undefined : checker.getTypeAtPosition(path.join(ROOT, file), position)
  if (type === undefined || type.isErrorType()) throw new Error(`${file} does not declare ${name}. Has it moved?`)
  return type
}

/** `names`: the types that are pinned under a name of their own. `outer`: the types that contain this one. */
function shapeOf(checker: Checker, type: Type, names: Map<number, string>, outer: number[]): Shape {
  if (outer.length > 0 && names.has(type.id)) return { $ref: names.get(type.id) }
  // The compiler flattens `Named | null` into one union.
  const named = type.isUnionType() && names.get(checker.getNonNullableType(type)!.id)
  if (named && outer.length > 0) {
    const isNullable = type.getTypes().some(({ flags }) => flags & TypeFlags.Null)
    return isNullable ? { anyOf: [{ $ref: named }, { type: 'null' }] } : { $ref: named }
  }
  if (outer.includes(type.id)) return { $ref: 'recursive' }
  const inner = (part: Type): Shape => shapeOf(checker, part, names, [...outer, type.id])
  if (type.flags & TypeFlags.Boolean) return { type: 'boolean' }
  if (type.isLiteralType()) return { const: type.value }
  if (type.isUnionType()) {
    const members = type.getTypes().filter(({ flags }) => !(flags & TypeFlags.Undefined))
    return members.length === 1 ? inner(members[0]!) : { anyOf: members.map(inner) }
  }
  if (!type.isObjectType() && !type.isIntersectionType()) return { type: checker.typeToString(type) }
  const builtIn = BUILT_IN.get(type.getSymbol()?.name ?? '')
  if (builtIn !== undefined) return { type: builtIn }
  if (type.isTypeReference()) {
    if (checker.isArrayType(type)) return { type: 'array', items: inner(checker.getTypeArguments(type)[0]!) }
    if (type.getTarget().isTupleType()) return { type: 'array', prefixItems: checker.getTypeArguments(type).map(inner) }
  }
  const properties = checker.getPropertiesOfType(type)
  const [index] = checker.getIndexInfosOfType(type)
  return {
    type: 'object',
    properties: Object.fromEntries(properties.map((key) => [key.name, inner(checker.getTypeOfSymbol(key)!)])),
    required: properties.filter(({ flags }) => !(flags & SymbolFlags.Optional)).map(({ name }) => name),
    additionalProperties: index && inner(index.valueType),
  }
}
