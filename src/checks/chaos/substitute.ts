import { isRecord } from '../../lib/is-record.ts'
import { toPythonStr } from './python-values.ts'

/** The syntax of Python's string.Template: $name, ${name}, and $$ for a dollar. */
const TEMPLATE = /\$(?:(\$)|([_a-z][_a-z0-9]*)|\{([_a-z][_a-z0-9]*)\})/gi
const WHOLE = /^\$\{([_a-z][_a-z0-9]*)\}$/i

/**
 * Replaces `${name}` with values of the configuration. If a text consists only of one name, the result is the value
 * itself, so that a number stays a number.
 */
export function substitute(value: unknown, configuration: Record<string, unknown>): unknown {
  if (Array.isArray(value)) return value.map((one) => substitute(one, configuration))
  if (isRecord(value))
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, substitute(one, configuration)]))
  if (typeof value !== 'string') return value
  const whole = WHOLE.exec(value)?.[1]
  if (whole !== undefined && Object.hasOwn(configuration, whole)) return configuration[whole]
  return value.replace(
    TEMPLATE,
    (text, dollar: string | undefined, plain: string | undefined, braced: string | undefined) => {
      const name = plain ?? braced ?? ''
      return dollar ?? (Object.hasOwn(configuration, name) ? toPythonStr(configuration[name]) : text)
    },
  )
}
