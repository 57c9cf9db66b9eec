import type { GatewayCors } from '../../contract/gateway.ts'
import type { Field } from '../yaml/fields.ts'
import { getScalarText } from './intrinsics.ts'
import { readNestedSettings } from './properties.ts'

/** A REST API writes its values in quotes of their own: "'*'" */
const unquoted = (text: string): string => text.replace(/^'(.*)'$/, '$1')

function textsIn(field: Field | undefined): string[] {
  const value = field?.value
  const items =
    value?.kind === 'list'
      ? value.items.map((item) => getScalarText(item) ?? '')
      : unquoted(getScalarText(value) ?? '').split(',')
  return items.map((item) => item.trim()).filter((item) => item !== '')
}

/** Reads the CORS settings of an API or a function URL: a map, an origin, or `true` for every origin. */
export function readCors(field: Field | undefined): GatewayCors | undefined {
  if (!field) return undefined
  const given = readNestedSettings(field)
  const of = (...names: string[]): Field | undefined =>
    names.map((name) => given.get(name)).find((one) => one !== undefined)
  if (field.value.kind !== 'map') {
    const [first = ''] = textsIn(field)
    if (first === 'false') return undefined
    return {
      origins: first === 'true' ? ['*'] : textsIn(field),
      methods: [],
      headers: [],
      exposed: [],
      credentials: false,
    }
  }
  const maxAge = Number(unquoted(getScalarText(of('MaxAge')?.value) ?? ''))
  return {
    origins: textsIn(of('AllowOrigins', 'AllowOrigin')),
    methods: textsIn(of('AllowMethods')).map((method) => method.toUpperCase()),
    headers: textsIn(of('AllowHeaders')),
    exposed: textsIn(of('ExposeHeaders')),
    credentials: getScalarText(of('AllowCredentials')?.value)?.replaceAll("'", '') === 'true',
    ...(maxAge > 0 ? { maxAge } : {}),
  }
}
