import { parseJson } from '../../../lib/parse-json.ts'
import { getResponseBody, type SentRequest } from '../../scenario/sent-requests.ts'
import {
  JSON_TYPE,
  toArrayOrEmpty,
  toSchemaNode,
  resolve,
  stringifyValue,
  type Node,
  type Operation,
} from './operations.ts'

/** What a complaint says about the type that is wanted. */
const TYPES: [RegExp, Node][] = [
  [/integer|number|pk value|decimal/i, { type: 'integer' }],
  [/boolean/i, { type: 'boolean' }],
  [/datetime/i, { type: 'string', format: 'date-time' }],
  [/\bdate\b/i, { type: 'string', format: 'date' }],
  [/\blist\b/i, { type: 'array', maxItems: 0 }],
  [/email/i, { type: 'string', format: 'email' }],
  [/required|missing/i, {}],
]

/**
 * Pydantic's `{"detail": [{"loc", "msg"}]}`, the `{"field": ["message"]}` of Django REST framework and marshmallow, or
 * the sentence of jsonschema, which Connexion and Flask-RESTX pass on.
 */
function complaintsIn(sent: SentRequest): [string, string][] {
  const json = toSchemaNode(parseJson(getResponseBody(sent)))
  const located = toArrayOrEmpty(json['detail']).flatMap((one): [string, string][] => {
    const [place, name, deeper] = toArrayOrEmpty(toSchemaNode(one)['loc'])
    return place === 'body' && typeof name === 'string' && deeper === undefined
      ? [[name, stringifyValue(toSchemaNode(one)['msg'])]]
      : []
  })
  const named = Object.entries(toSchemaNode(json['errors'] ?? json)).flatMap(([name, messages]): [string, string][] => {
    const [message] = toArrayOrEmpty(messages)
    return typeof message === 'string' ? [[name, message]] : []
  })
  const quoted = [...getResponseBody(sent).matchAll(/'(\w{1,60})' is a required property/g)].map(
    ([message, name]): [string, string] => [name!, message.replace(name!, '')],
  )
  return [...located, ...named, ...quoted]
}

/** The operation with the fields that a refusal asks for, or null if it asks for none. */
export function repairOperation(operation: Operation, sent: SentRequest): Operation | null {
  const fields = complaintsIn(sent).flatMap(([name, message]) => {
    const schema = TYPES.find(([pattern]) => pattern.test(message))?.[1]
    return schema ? [[name, schema] as const] : []
  })
  if (fields.length === 0 || operation.method === 'GET') return null
  const { type = JSON_TYPE, schema: given = {} } = operation.body ?? {}
  const schema = resolve(operation.description, given)
  const properties = { ...toSchemaNode(schema['properties']) }
  for (const [name, field] of fields) if ('type' in field || !(name in properties)) properties[name] = field
  const required = [...toArrayOrEmpty(schema['required']), ...fields.map(([name]) => name)]
  return { ...operation, body: { type, schema: { ...schema, properties, required } } }
}
