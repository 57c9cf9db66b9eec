import { labEventSchema } from '../../contract/events.ts'
import { findClosestName } from '../../lab/problems.ts'

/**
 * The known keys of Chaos Toolkit's files, by their place. Other keys are allowed, as in chaoslib. A likely typo of a
 * known key is an error, because it would silently have no effect.
 */
const KEYS = {
  experiment: [
    'version',
    'title',
    'description',
    'tags',
    'contributions',
    'configuration',
    'secrets',
    'controls',
    'runtime',
    'extensions',
    'steady-state-hypothesis',
    'method',
    'rollbacks',
  ],
  hypothesis: ['title', 'probes', 'controls'],
  activity: [
    'type',
    'name',
    'provider',
    'tolerance',
    'pauses',
    'background',
    'controls',
    'configuration',
    'secrets',
    'ref',
  ],
  pauses: ['before', 'after'],
  http: ['type', 'url', 'method', 'headers', 'arguments', 'timeout', 'secrets', 'verify_tls', 'max_retries'],
  python: ['type', 'module', 'func', 'arguments', 'secrets'],
} as const

/** Finds likely typos: a key in the file, and the known key that was probably meant. */
export function findTypos(given: Record<string, unknown>, place: keyof typeof KEYS): { key: string; meant: string }[] {
  const known: readonly string[] = KEYS[place]
  return Object.keys(given).flatMap((key) => {
    const meant = known.includes(key) ? null : findClosestName(key.replaceAll('_', '-'), known)
    return meant === null ? [] : [{ key, meant }]
  })
}

/** The maximum length of an experiment: a day. */
export const MAX_SECONDS = 86_400
const SECONDS = ['seconds', 'every', 'timeout', 'within', 'since']
const MAX_TIMES = 100_000
const KINDS = new Set<string>(labEventSchema.def.options.map((option) => option.shape.kind.def.values[0]!))

export const isSeconds = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= MAX_SECONDS

/** Explains what is wrong with an argument of one of our functions, and how to correct it; null if it is valid. */
export function validateArgument(name: string, value: unknown): [message: string, help: string] | null {
  // The default of an environment variable is text.
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value
  if (SECONDS.includes(name) && !isSeconds(number))
    return [
      `"${name}" must be a number of seconds from 0 to ${MAX_SECONDS}, not ${JSON.stringify(value)}`,
      `For example ${name}: 2.5`,
    ]
  if (name === 'times' && !(Number.isInteger(number) && (number as number) >= 1 && (number as number) <= MAX_TIMES))
    return [
      `"times" must be a whole number from 1 to ${MAX_TIMES}, not ${JSON.stringify(value)}`,
      'For example: times: 20',
    ]
  if (name === 'kind' && !KINDS.has(String(value)))
    return [`there are no events of the kind ${JSON.stringify(value)}`, `The kinds are ${[...KINDS].join(', ')}.`]
  return null
}
