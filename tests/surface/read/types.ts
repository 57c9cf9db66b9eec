import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { API, SymbolFlags, TypeFlags, type Checker, type Type } from 'typescript/unstable/sync'
import { ROOT } from '../../../src/node/system/paths.ts'
import type { Definition } from './definitions.ts'
import type { Shape } from './shape.ts'

/** Asks the compiler for the shapes of types or constants. This is for formats that are written without a schema. */
export function shapesOfTypes(wanted: Record<string, Definition>): Record<string, Shape> {
  // A project of only these files loads much faster than the whole.
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-surface-'))
  const project = path.join(folder, 'tsconfig.json')
  const files = Object.values(wanted).map(([file]) => path.join(ROOT, file))
  const settings = { extends: path.join(ROOT, 'tsconfig.json'), compilerOptions: { types: [] }, include: [], files }
  fs.writeFileSync(project, JSON.stringify(settings))
  const api = new API({ cwd: ROOT })
  try {
    const { checker } = api.updateSnapshot({ openProjects: [project] }).getProjects()[0]!
    const types = Object.entries(wanted).map(([name, definition]) => [name, typeOf(checker, definition)] as const)
    const names = new Map(types.map(([name, type]) => [type.id, name]))
    return Object.fromEntries(types.map(([name, type]) => [name, shapeOf(checker, type, names, [])]))
  } finally {
    api.close()
    fs.rmSync(folder, { recursive: true })
  }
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
  if (outer.includes(type.id)) return { $ref: 'recursive' }
  const inner = (part: Type): Shape => shapeOf(checker, part, names, [...outer, type.id])
  if (type.flags & TypeFlags.Boolean) return { type: 'boolean' }
  if (type.isLiteralType()) return { const: type.value }
  if (type.isUnionType()) {
    const members = type.getTypes().filter(({ flags }) => !(flags & TypeFlags.Undefined))
    return members.length === 1 ? inner(members[0]!) : { anyOf: members.map(inner) }
  }
  if (!type.isObjectType() && !type.isIntersectionType()) return { type: checker.typeToString(type) }
  if (type.getSymbol()?.name === 'Uint8Array') return { type: 'bytes' }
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
