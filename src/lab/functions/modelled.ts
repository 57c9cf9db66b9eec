import type { FunctionSettings } from '../../contract/functions.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asMap, createField, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList, findClosestName } from '../problems.ts'
import { getScalarText } from '../sam/intrinsics.ts'

/** The parts of a setting, of which these are known; null after a problem. */
export function readSettingParts(
  field: Field | undefined,
  names: readonly string[],
  example: string,
): ReadonlyMap<string, Field> | null {
  const map = field && asMap(field, example)
  if (!map) return null
  const parts = new Map(
    [...map.entries].map(([name, entry]) => [name, createField(field.key, name, entry, field.problems)]),
  )
  for (const [name, part] of parts) {
    const near = findClosestName(name, names)
    if (!names.includes(name))
      reportField(
        part,
        `\`${name}\` is not supported here`,
        `${near ? `Did you mean \`${near}\`? ` : ''}Supported here: ${formatCodeList(names)}.`,
      )
  }
  return parts
}

/** A function without a program, of which only the times count, and the share of requests that fail. */
export function readModelled(field: Field): NonNullable<FunctionSettings['modelled']> {
  const parts = readSettingParts(field, ['start', 'duration', 'errors'], '{start: 400ms, duration: 50ms}')
  const errors = parts?.get('errors')
  const errorPercent = errors && percentIn(errors)
  return {
    initMs: readDuration(parts?.get('start'), 400),
    durationMs: readDuration(parts?.get('duration'), 50),
    ...(errorPercent ? { errorPercent } : {}),
  }
}

function percentIn(field: Field): number | null {
  const text = getScalarText(field.value) ?? ''
  const percent = /^\d+(\.\d+)?\s*%$/.test(text) ? Number.parseFloat(text) : NaN
  return percent <= 100
    ? percent
    : reportField(field, `\`errors\` is "${text}"`, 'Write the share of requests that fail, such as 5%.')
}
