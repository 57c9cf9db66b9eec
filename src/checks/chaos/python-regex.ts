/** Converts Python's regular expressions (https://docs.python.org/3/library/re.html) to JavaScript's. */

const TOKEN =
  /\(\?P<(?<name>\w+)>|\(\?P=(?<same>\w+)\)|\(\?#[^)]*\)|\\(?<escaped>[\s\S])|(?<open>\[\^?\]?)|(?<close>\])|(?<end>\$)|(?<any>\.)|[\s\S]/gu
/** Python's character classes include all scripts. */
const CLASSES: Record<string, string> = { w: '\\p{L}\\p{N}_', d: '\\p{Nd}' }
const ENDS: Record<string, string> = { A: '(?<![\\s\\S])', Z: '(?![\\s\\S])', z: '(?![\\s\\S])' }
const INLINE = /^\(\?([aiLmsu]+)\)/

/** Throws a SyntaxError if the expression is invalid or JavaScript has no equivalent. */
export function compilePythonRegex(python: string): RegExp {
  const flags = INLINE.exec(python)?.[1] ?? ''
  const lines = flags.includes('m')
  // Python treats braces that are not a quantifier as plain characters.
  const counts = /\{\d*,?\d*\}/.test(python)
  let inClass = false
  const translated = python.replace(INLINE, '').replace(TOKEN, (text: string, ...rest: unknown[]) => {
    const { name, same, escaped, open, close, end, any } = rest.at(-1) as Record<string, string | undefined>
    if (escaped !== undefined) return escape(escaped, inClass)
    if (inClass) {
      if (close !== undefined) inClass = false
      // A bracket within a class is a plain character.
      return open === undefined ? text : open.replace(/[[\]]/g, '\\$&')
    }
    if (open !== undefined) {
      inClass = true
      return open.replace(/\]$/, '\\]')
    }
    if (close !== undefined) return '\\]'
    if (name !== undefined) return `(?<${name}>`
    if (same !== undefined) return `\\k<${same}>`
    if (text.startsWith('(?#')) return ''
    if (end !== undefined) return lines ? '(?=\\n|(?![\\s\\S]))' : '(?=\\n?(?![\\s\\S]))'
    if (any !== undefined) return flags.includes('s') ? '[\\s\\S]' : '[^\\n]'
    return (text === '}' || text === '{') && !counts ? `\\${text}` : text
  })
  return new RegExp(translated, `u${flags.includes('i') ? 'i' : ''}${lines ? 'm' : ''}`)
}

function escape(letter: string, inClass: boolean): string {
  const known = CLASSES[letter] ?? CLASSES[letter.toLowerCase()]
  if (known !== undefined) {
    if (letter in CLASSES) return inClass ? known : `[${known}]`
    if (!inClass) return `[^${known}]`
  }
  if (letter in ENDS && !inClass) return ENDS[letter]!
  if (/[A-Za-z0-9]/.test(letter)) return `\\${letter}`
  return /[\^$\\.*+?()[\]{}|/-]/.test(letter) && (letter !== '-' || inClass) ? `\\${letter}` : letter
}
