/** Longer JSON is not indented, because that would make it several times as long. */
const PRETTY_CHARS = 64_000
/** An object or an array stays on one line if it ends before this column. */
const COLUMNS = 72
/** Deeper levels stay on one line, however long. */
const MAX_INDENT_DEPTH = 20

const TOKENS = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s"{}[\],:]+/g
const opens = (token: string | undefined) => token === '{' || token === '['
const closes = (token: string | undefined) => token === '}' || token === ']'

/**
 * Indents JSON, and returns other text unchanged. Only white space changes: parsing and printing would turn 1.0 into 1,
 * round long integers and reorder numeric keys.
 */
export function prettyPrintJson(text: string): string {
  if (text.length > PRETTY_CHARS || !opens(text.trimStart()[0])) return text
  try {
    JSON.parse(text)
  } catch {
    return text
  }
  const tokens = text.match(TOKENS)!
  const lines: string[] = []
  let [line, depth] = ['', 0]
  const newLine = () => {
    lines.push(line)
    line = '  '.repeat(depth)
  }
  for (let i = 0; i < tokens.length; i++) {
    const token = tokens[i]!
    const whole = opens(token)
      ? onOneLine(tokens, i, depth < MAX_INDENT_DEPTH ? COLUMNS - line.length : Infinity)
      : null
    if (whole !== null) {
      line += whole.text
      i = whole.end
      continue
    }
    if (opens(token)) depth++
    if (closes(token)) {
      depth--
      newLine()
    }
    line += token === ':' ? ': ' : token
    if (opens(token) || token === ',') newLine()
  }
  return [...lines, line].join('\n')
}

/** Returns the object or array that opens at `start`, and the index of its last token; null if it needs more room. */
function onOneLine(tokens: readonly string[], start: number, room: number): { text: string; end: number } | null {
  let [text, depth] = ['', 0]
  for (let end = start; ; end++) {
    const token = tokens[end]!
    text += token === ':' || token === ',' ? `${token} ` : token
    if (text.length > Math.max(room, 2)) return null
    if (opens(token)) depth++
    if (closes(token) && --depth === 0) return { text, end }
  }
}
