import { asMap, asText, createField, knownFields, reportField, type Field } from '../yaml/fields.ts'

const UNITS: Record<string, number> = { b: 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3 }

/**
 * Reads the memory limit in bytes, from `mem_limit` or `deploy.resources`. Other limits are accepted only if no program
 * could reach them.
 */
export function readLimits(fields: Map<string, Field>): { memory?: number } {
  const ulimits = fields.get('ulimits')
  if (ulimits) checkUlimits(ulimits)
  const field = inside(fields.get('deploy'), ['resources', 'limits', 'memory']) ?? fields.get('mem_limit')
  const text = field && asText(field, '512m')
  if (!field || text === null || text === undefined) return {}
  const [, amount = '', unit = 'b'] = /^(\d+(?:\.\d+)?)\s*([bkmg])?(?:i?b)?$/i.exec(text) ?? []
  if (amount === '')
    reportField(field, `"${text}" is not an amount of memory`, 'Write a number with its unit, such as 512m or 1g.')
  return amount === '' || Number(amount) === 0
    ? {}
    : { memory: Math.round(Number(amount) * UNITS[unit.toLowerCase()]!) }
}

/** A field further down in nested maps. The keys on the way are checked. */
function inside(field: Field | undefined, [key, ...rest]: string[]): Field | undefined {
  if (!field || key === undefined) return field
  if (field.value.kind !== 'map') return undefined
  const pattern = field.key.replace(/^services\.(.*)\.deploy/, 'services.*.deploy')
  return inside(knownFields(field.value, field.key, pattern, field.problems).get(key), rest)
}

/** More files or threads than any service of a lab opens. */
const ENOUGH = 1024

function checkUlimits(field: Field): void {
  const map = asMap(field, '{nofile: 65536}')
  for (const [name, entry] of map?.entries ?? []) {
    const values =
      entry.value.kind === 'map' ? [...entry.value.entries.values()].map(({ value }) => value) : [entry.value]
    const isLow = values.some(
      (value) => value.kind !== 'scalar' || (Number(value.value) >= 0 && Number(value.value) < ENOUGH),
    )
    if ((name === 'nofile' || name === 'nproc') && isLow)
      reportField(
        createField(field.key, name, entry, field.problems),
        `a lab cannot set such a low limit on ${name}`,
        `Remove it, or write ${ENOUGH} or more.`,
      )
  }
}
