import type { ComposeWords } from './stores/ports.ts'

const KEY = /^(?<indent>\s*)(?<item>-\s+)?(?<key>[^\s:#'"]+):(\s|$)/

/** Returns the keys or images that fit at the end of the last of these lines of a Compose file. */
export function composeSuggestions(lines: readonly string[], words: ComposeWords): readonly string[] {
  const line = lines.at(-1) ?? ''
  if (/^\s*image:\s+\S*$/.test(line)) return words.images
  if (!/^\s*(-\s+)?[\w-]*$/.test(line)) return []
  return words.keysUnder(patternOf(pathAbove(lines), words))
}

/** Returns the parent keys of the last line, by indentation. */
function pathAbove(lines: readonly string[]): string[] {
  const path: string[] = []
  let indent = /^\s*(-\s+)?/.exec(lines.at(-1) ?? '')![0].length
  for (const line of lines.slice(0, -1).toReversed()) {
    const found = KEY.exec(line)?.groups
    if (!found) continue
    const own = found['indent']!.length + (found['item'] ?? '').length
    if (own >= indent) continue
    path.unshift(found['key']!)
    indent = found['indent']!.length
  }
  return path
}

/** Turns `services.orders` into `services.*`: a step that is not a known key is a name that the author chose. */
const patternOf = (path: readonly string[], { keysUnder }: ComposeWords): string =>
  path.reduce(
    (pattern, step) => `${pattern}${pattern === '' ? '' : '.'}${keysUnder(pattern).includes(step) ? step : '*'}`,
    '',
  )
