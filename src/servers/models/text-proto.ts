/**
 * A message in protobuf's text format, as the settings of model servers are written. A field that stands several times
 * has several values.
 */
export type Message = Map<string, (string | Message)[]>

/** `at`: line and column, as protobuf counts them. */
export class TextProtoError extends Error {
  constructor(message: string, at: string) {
    super(`${at}: ${message}`)
  }
}

interface Token {
  text: string
  at: string
  isText?: true
}

/** The fields of a message by their names; a map names those of the message in it. `null`: a value. */
export type Schema = { readonly [name: string]: Schema | null }
/** A message whose fields make no difference here. */
export const ANY: Schema = {}

/**
 * Reads a text. `type`: what its messages call the whole message. Source:
 * https://protobuf.dev/reference/protobuf/textformat-spec/
 */
export function readTextProto(text: string, type: string, schema: Schema): Message {
  const tokens = tokensOf(text)
  let next = 0
  const peek = (): Token => tokens[next]!
  const take = (...wanted: string[]): Token | null =>
    !peek().isText && wanted.includes(peek().text) ? tokens[next++]! : null
  const fail = (message: string): never => {
    throw new TextProtoError(message, peek().at)
  }

  const message = (known: Schema, name: string, end: string): Message => {
    const fields: Message = new Map()
    while (!take(end)) {
      const field = peek()
      if (field.isText || !/^\w+$/.test(field.text)) fail(`Expected identifier, got: ${field.text}`)
      next++
      if (known !== ANY && !Object.hasOwn(known, field.text))
        fail(`Message type "${name}" has no field named "${field.text}".`)
      const hasColon = take(':') !== null
      const isOpen = !peek().isText && /^[{<]$/.test(peek().text)
      const inner = known === ANY ? (isOpen ? ANY : null) : known[field.text]!
      if (!hasColon && inner === null) fail(`Expected ":", found "${peek().text}".`)
      const values = fields.get(field.text) ?? []
      fields.set(field.text, values)
      const one = (): void => {
        values.push(inner === null ? scalar() : opened(inner, `${name}.${field.text}`))
      }
      if (take('['))
        while (!take(']')) {
          one()
          take(',')
        }
      else one()
      take(',', ';')
    }
    return fields
  }

  const opened = (inner: Schema, name: string): Message => {
    const bracket = take('{', '<')
    if (!bracket) fail(`Expected "{", found "${peek().text}".`)
    return message(inner, name, bracket!.text === '{' ? '}' : '>')
  }

  const scalar = (): string => {
    if (!peek().isText) {
      const sign = take('-') ? '-' : ''
      if (!/^[\w.+-]+$/.test(peek().text)) fail(`Expected a value, got: ${peek().text}`)
      return sign + tokens[next++]!.text
    }
    let joined = ''
    while (peek().isText) joined += tokens[next++]!.text
    return joined
  }

  return message(schema, type, '')
}

function tokensOf(text: string): Token[] {
  const tokens: Token[] = []
  text.split('\n').forEach((line, row) => {
    const pattern = /\s+|#.*|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|[\w.]+(?:[eE][+-]\d+)?|./gy
    for (let found = pattern.exec(line); found; found = pattern.exec(line)) {
      const [whole, double, single] = found
      const at = `${row + 1}:${found.index + 1}`
      const written = double ?? single
      if (written !== undefined) tokens.push({ text: written.replace(/\\(.)/g, '$1'), at, isText: true })
      else if (!/^(\s|#)/.test(whole)) tokens.push({ text: whole, at })
    }
  })
  return [...tokens, { text: '', at: `${text.split('\n').length}:1` }]
}

export const getStringField = (message: Message | undefined, name: string): string | undefined => {
  const value = message?.get(name)?.at(-1)
  return typeof value === 'string' ? value : undefined
}
export const getNumberField = (message: Message | undefined, name: string): number | undefined => {
  const text = getStringField(message, name)
  return text === undefined ? undefined : Number(text)
}
export const getMessageField = (message: Message | undefined, name: string): Message | undefined => {
  const value = message?.get(name)?.at(-1)
  return value instanceof Map ? value : undefined
}
export const listMessageFields = (message: Message | undefined, name: string): Message[] =>
  (message?.get(name) ?? []).filter((value) => value instanceof Map)
export const listStringFields = (message: Message | undefined, name: string): string[] =>
  (message?.get(name) ?? []).filter((value) => typeof value === 'string')
