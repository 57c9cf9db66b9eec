const CONSTANTS: Record<string, string> = { true: 'True', false: 'False', null: 'None', ',': ', ', ':': ': ' }
const METHODS_WITH_BODY = new Set(['POST', 'PUT', 'PATCH', 'DELETE'])

interface Request {
  method: string
  url: string
  headers: [string, string][]
  body: string
}

/** Writes the parts of a request, and may put variables into them. */
export interface PartWriter {
  /** An address, a header's value or a body that is not JSON. `key` is the header's name. */
  text(text: string, key?: string): string
  /** The expression for a value of a JSON body, or undefined to keep the value. */
  value(value: string | number, key: string): string | undefined
}

const LITERALLY: PartWriter = { text: (text) => quotePython(text), value: () => undefined }

/** Writes the call of the `lab` fixture that sends a request. `more` are further arguments. */
export function formatLabCall(request: Request, writer = LITERALLY, more: string[] = []): string {
  const { method, body } = request
  const hasMethod = METHODS_WITH_BODY.has(method) || (method === 'GET' && body === '')
  const given = [...(hasMethod ? [] : [quotePython(method)]), ...listLabArguments(request, writer), ...more]
  return `lab.${hasMethod ? method.toLowerCase() : 'request'}(${given.join(', ')})`
}

/** The arguments for a request's address, body and headers. */
export function listLabArguments({ url, headers, body }: Request, writer: PartWriter): string[] {
  const isJsonType = ([name, value]: [string, string]) => /^content-type: application\/json$/i.test(`${name}: ${value}`)
  const address = writer.text(url)
  const json = headers.some(isJsonType) ? rewriteJsonAsPython(body, writer) : null
  const pairs = headers
    .filter((header) => json === null || !isJsonType(header))
    .map(([name, value]) => `${quotePython(name)}: ${writer.text(value, name)}`)
  return [
    address,
    ...(json !== null ? [`json=${json}`] : body === '' ? [] : [`body=${writer.text(body)}`]),
    ...(pairs.length === 0 ? [] : [`headers={${pairs.join(', ')}}`]),
  ]
}

/** Writes text for the inside of an f-string. */
export const escapeForFString = (text: string): string => quotePython(text).slice(1, -1).replaceAll(/[{}]/g, '$&$&')

/** Python reads every string as JSON.stringify writes it. */
export const quotePython = (text: string): string => JSON.stringify(text)

/** Rewrites a JSON object or array as Python, token by token, so that numbers keep their digits. Null for other text. */
export function rewriteJsonAsPython(json: string, writer = LITERALLY): string | null {
  try {
    const value: unknown = JSON.parse(json)
    if (typeof value !== 'object' || value === null) return null
  } catch {
    return null
  }
  let key = ''
  return json.replaceAll(
    /("(?:[^"\\]|\\.)*")(?=(\s*:)?)|-?\d[\d.eE+-]*|true|false|null|[,:]|\s+/g,
    (token, string, colon) => {
      if (string === undefined && !/^-?\d/.test(token)) return CONSTANTS[token] ?? ''
      const value = JSON.parse(token) as string | number
      if (colon !== undefined) return quotePython((key = String(value)))
      return writer.value(value, key) ?? (typeof value === 'string' ? quotePython(value) : token)
    },
  )
}
