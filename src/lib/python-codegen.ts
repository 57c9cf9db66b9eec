const CONSTANTS: Record<string, string> = { true: 'True', false: 'False', null: 'None', ',': ', ', ':': ': ' }
const METHODS_WITH_BODY = new Set(['POST', 'PUT', 'PATCH', 'DELETE'])

interface Request {
  method: string
  url: string
  headers: [string, string][]
  body: string
}

/** Writes the call of the `lab` fixture that sends a request. */
export function formatLabCall({ method, url, headers, body }: Request): string {
  const isJsonType = ([name, value]: [string, string]) => /^content-type: application\/json$/i.test(`${name}: ${value}`)
  const json = headers.some(isJsonType) ? pythonOf(body) : null
  const others = headers.filter((header) => json === null || !isJsonType(header))
  const hasMethod = METHODS_WITH_BODY.has(method) || (method === 'GET' && body === '')
  const given = [
    ...(hasMethod ? [] : [quotePython(method)]),
    quotePython(url),
    ...(json !== null ? [`json=${json}`] : body === '' ? [] : [`body=${quotePython(body)}`]),
    ...(others.length === 0
      ? []
      : [`headers={${others.map((header) => header.map(quotePython).join(': ')).join(', ')}}`]),
  ]
  return `lab.${hasMethod ? method.toLowerCase() : 'request'}(${given.join(', ')})`
}

/** Python reads every string as JSON.stringify writes it. */
export const quotePython = (text: string): string => JSON.stringify(text)

/** Rewrites a JSON object or array as Python, token by token, so that numbers keep their digits. Null for other text. */
function pythonOf(json: string): string | null {
  try {
    const value: unknown = JSON.parse(json)
    if (typeof value !== 'object' || value === null) return null
  } catch {
    return null
  }
  return json.replaceAll(/"(?:[^"\\]|\\.)*"|true|false|null|[,:]|\s+/g, (token) =>
    token.startsWith('"') ? quotePython(JSON.parse(token) as string) : (CONSTANTS[token] ?? ''),
  )
}
