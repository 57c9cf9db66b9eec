import { ApiError, rejectUnknownParams } from './errors.ts'
import { isRecord, type QueuedReply } from './script.ts'

const isText = (value: unknown): boolean => typeof value === 'string'
const isAtLeast = (least: number, value: unknown): boolean => typeof value === 'number' && value >= least
const isToolCall = (value: unknown): boolean =>
  isRecord(value) && isText(value['name']) && (isText(value['arguments']) || isRecord(value['arguments']))

const FIELDS: Record<keyof QueuedReply, [expected: string, holds: (value: unknown) => boolean]> = {
  text: ['a string', isText],
  refusal: ['a string', isText],
  model: ['a string', isText],
  withoutUsage: ['true or false', (value) => typeof value === 'boolean'],
  filtered: ['true or false', (value) => typeof value === 'boolean'],
  toolCalls: ['a list of {name, arguments}', (value) => Array.isArray(value) && value.every(isToolCall)],
  status: ['from 400 to 599', (value) => isAtLeast(400, value) && !isAtLeast(600, value)],
  wait: ['milliseconds', (value) => isAtLeast(0, value)],
  times: ['1 or more', (value) => isAtLeast(1, value)],
  trouble: [
    '{after: tokens, kind: disconnect, error, end or pause, and for a pause ms}',
    (value) =>
      isRecord(value) &&
      isAtLeast(0, value['after']) &&
      isAtLeast(0, value['ms'] ?? 0) &&
      ['disconnect', 'error', 'end', 'pause'].includes(String(value['kind'])),
  ],
}

/** Reads the body of PUT /lab/replies. */
export function readQueued(body: unknown): QueuedReply[] {
  if (!Array.isArray(body) || !body.every(isRecord))
    throw new ApiError(400, 'The body must be a list of replies, such as [{"text": "Hello"}].')
  for (const reply of body) {
    rejectUnknownParams(reply, Object.keys(FIELDS))
    for (const [param, [expected, holds]] of Object.entries(FIELDS))
      if (param in reply && !holds(reply[param])) throw new ApiError(400, `${param} must be ${expected}.`, { param })
  }
  return body
}
