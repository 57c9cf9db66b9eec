import { ApiError, rejectUnknownParams } from './errors.ts'
import { isRecord, type Chat } from './script.ts'

const READ = ['model', 'messages', 'stream', 'stream_options', 'max_completion_tokens', 'max_tokens']
/** These change what a model says, which is the script's business. */
const FOR_THE_SCRIPT = `tools tool_choice parallel_tool_calls response_format temperature top_p seed presence_penalty
  frequency_penalty user safety_identifier prompt_cache_key metadata store`.split(/\s+/)
const ROLES = ['developer', 'system', 'user', 'assistant', 'tool']

const invalid = (param: string, message: string): ApiError => new ApiError(400, message, { param })

/** Reads the body of POST /chat/completions. `most`: its limit on the output, in tokens. */
export function readChat(request: Record<string, unknown>): Chat & { most: number } {
  rejectUnknownParams(request, [...READ, ...FOR_THE_SCRIPT])
  const { model, messages } = request
  if (!Array.isArray(messages) || messages.length === 0 || !messages.every(isRecord))
    throw invalid('messages', 'messages must be a list of at least one object.')
  const most = request['max_completion_tokens'] ?? request['max_tokens'] ?? Number.MAX_SAFE_INTEGER
  if (typeof most !== 'number' || !Number.isInteger(most) || most < 1)
    throw invalid('max_completion_tokens', 'max_completion_tokens must be a whole number, 1 or more.')
  requireToolResults(messages)
  return { model: String(model), messages: messages.map(readMessage), request, most }
}

function readMessage({ role, content }: Record<string, unknown>, i: number): Chat['messages'][number] {
  if (typeof role !== 'string' || !ROLES.includes(role))
    throw invalid(`messages[${i}].role`, `The role must be one of: ${ROLES.join(', ')}.`)
  const parts: unknown[] = Array.isArray(content)
    ? content.map((part) => isRecord(part) && part['text'])
    : [content ?? (role === 'assistant' ? '' : null)]
  if (!parts.every((part) => typeof part === 'string'))
    throw invalid(`messages[${i}].content`, 'The content must be a string, or a list of text parts.')
  return { role, text: parts.join('') }
}

/** Each tool call is followed by its result, and each result follows its call. */
function requireToolResults(messages: Record<string, unknown>[]): void {
  let open = new Set<unknown>()
  for (const message of [...messages, {}]) {
    if (message['role'] === 'tool') {
      if (open.delete(message['tool_call_id'])) continue
      throw invalid(
        'messages',
        'A tool message must have the tool_call_id of a call in the assistant message before it.',
      )
    }
    if (open.size > 0) throw invalid('messages', `These tool calls have no tool message: ${[...open].join(', ')}.`)
    const calls = message['tool_calls']
    open = new Set(Array.isArray(calls) ? calls.filter(isRecord).map((call) => call['id']) : [])
  }
}
