/**
 * Compose interpolation: $VAR, ${VAR}, ${VAR:-default}, ${VAR-default}, ${VAR:?error}, ${VAR?error},
 * ${VAR:+other}, ${VAR+other}, nested to any depth, and $$ for a dollar sign.
 * Source: https://github.com/compose-spec/compose-spec/blob/main/12-interpolation.md
 */
export type Variables = Record<string, string>

/** Finds a variable's value. */
export type Lookup = (name: string) => string | undefined
export const createVariableLookup =
  (variables: Variables): Lookup =>
  (name) =>
    Object.hasOwn(variables, name) ? variables[name] : undefined

interface Interpolated {
  text: string
  /** Errors in the text. If there are any, the result is not reliable. */
  errors: InterpolationProblem[]
}

/** `isUnset`: a variable without a value or a default, which Compose replaces by an empty text with a warning. */
export interface InterpolationProblem {
  message: string
  help: string
  isUnset?: true
}

/** The deepest nesting of variables in the defaults of others. */
const MAX_NESTING_DEPTH = 50
/** Linux passes no longer variable on to a program. */
export const MAX_VALUE_LENGTH = 128 * 1024

export function interpolate(text: string, find: Lookup): Interpolated {
  const errors: Interpolated['errors'] = []
  const result = expand(text, find, errors)
  return { text: result, errors }
}

function expand(text: string, find: Lookup, errors: Interpolated['errors'], depth = 0): string {
  if (depth > MAX_NESTING_DEPTH) {
    errors.push({
      message: `variables are nested too deeply: more than ${MAX_NESTING_DEPTH} in one another`,
      help: 'Set one of them in .env, and use that one here.',
    })
    return ''
  }
  let out = ''
  for (let i = 0; i < text.length && out.length <= text.length + MAX_VALUE_LENGTH;) {
    if (text[i] !== '$') {
      out += text[i++]
      continue
    }
    const next = text[i + 1]
    if (next === '$') {
      out += '$'
      i += 2
    } else if (next === '{') {
      const end = closingBrace(text, i + 2)
      if (end < 0) {
        errors.push({
          message: `"${text.slice(i)}" has no closing brace`,
          help: 'Write ${NAME} or ${NAME:-default}; write $$ for a plain dollar sign.',
        })
        return out
      }
      out += braced(text.slice(i + 2, end), find, errors, depth)
      i = end + 1
    } else {
      const name = /^[A-Za-z_][A-Za-z0-9_]*/.exec(text.slice(i + 1))?.[0]
      // A dollar sign that starts no name stays as it is.
      out += name === undefined ? '$' : valueOf(name, find, errors, out !== '')
      i += 1 + (name?.length ?? 0)
    }
  }
  if (out.length <= text.length + MAX_VALUE_LENGTH) return out
  errors.push({
    message: `its variables add more than ${MAX_VALUE_LENGTH / 1024} kB to this value`,
    help: 'Look for variables that repeat one another. Put long data into a file.',
  })
  return ''
}

function closingBrace(text: string, from: number): number {
  for (let i = from, depth = 0; i < text.length; i++) {
    if (text[i] === '$' && text[i + 1] === '{') depth++
    else if (text[i] === '}' && depth-- === 0) return i
  }
  return -1
}

function braced(inner: string, find: Lookup, errors: Interpolated['errors'], depth: number): string {
  const match = /^([A-Za-z_][A-Za-z0-9_]*)(?:(:?[-?+])([\s\S]*))?$/.exec(inner)
  if (!match) {
    errors.push({
      message: `"\${${inner}}" is not a variable`,
      help: 'Write ${NAME}, ${NAME:-default} or ${NAME:?message}.',
    })
    return ''
  }
  const [, name = '', operator, argument = ''] = match
  if (operator === undefined) return valueOf(name, find, errors)
  const value = find(name)
  // With a colon, an empty value counts as unset.
  const present = operator.startsWith(':') ? value !== undefined && value !== '' : value !== undefined
  if (operator.endsWith('+')) return present ? expand(argument, find, errors, depth + 1) : ''
  if (present) return value!
  if (operator.endsWith('-')) return expand(argument, find, errors, depth + 1)
  errors.push({
    message: `\${${name}} is required: ${argument || 'it is not set'}`,
    help: `Add a line ${name}=... to .env.`,
  })
  return ''
}

/** `within`: the dollar sign is in the middle of a word, as in pa$word, and was probably not meant as a variable. */
function valueOf(name: string, find: Lookup, errors: Interpolated['errors'], within = false): string {
  const value = find(name)
  if (value !== undefined) return value
  // A shell sets it to the folder in which Compose runs.
  if (name === 'PWD') return '.'
  const set = `add a line ${name}=... there, or write \${${name}:-default}`
  errors.push({
    message: `\${${name}} is not set, so it is empty`,
    help: within
      ? `For a plain dollar sign write $$${name}. A variable is read from the file .env beside the Compose file: ${set}.`
      : `A lab reads variables from the file .env beside the Compose file only: ${set}.`,
    isUnset: true,
  })
  return ''
}
