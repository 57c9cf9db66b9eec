const [QUOTE, COMMA, BACKSLASH, BRACKET, BRACE, END_BRACKET, END_BRACE] = Array.from('",\\[{]}', (mark) =>
  mark.charCodeAt(0),
)

/** None of our formats has twenty levels. After a text with many thousands, V8's JSON.parse has crashed its process. */
const MAX_DEPTH = 100

/** Measures a JSON text without parsing it. An empty list or map counts as two values. */
export function measureJson(text: string): { values: number; depth: number } {
  let [values, depth, level, isInString] = [1, 0, 0, false]
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === QUOTE) isInString = !isInString
    else if (isInString) i += code === BACKSLASH ? 1 : 0
    else if (code === COMMA) values++
    else if (code === END_BRACKET || code === END_BRACE) level--
    else if (code === BRACKET || code === BRACE) {
      values++
      depth = Math.max(depth, ++level)
    }
  }
  return { values, depth }
}

/**
 * [R2] Says why a text is too much to parse, or returns null. The memory that parsing and validating take depends on
 * the number of values, and far less on the text's length.
 */
export function findJsonExcess(text: string, maxValues: number): string | null {
  const { values, depth } = measureJson(text)
  if (values > maxValues) return `it has more than ${maxValues.toLocaleString('en')} values`
  return depth > MAX_DEPTH ? `it has more than ${MAX_DEPTH} lists and maps inside one another` : null
}
