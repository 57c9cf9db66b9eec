import { selectTextFiles, type Files } from '../../contract/files.ts'
import { CheckMistake } from './judge-protocol.ts'

/** What may precede a number that limits how many things a program handles. */
const CONTEXTS = [
  String.raw`\b(?:limit|range|fetchmany|(?:Bounded)?Semaphore|Queue)\(`,
  String.raw`\b(?:batched|islice)\(\w{1,40}, ?`,
  String.raw`\bLIMIT `,
  String.raw`\[ ?:|\[-`,
  String.raw`(?:\blen\([^()\n]{1,60}\)|\bwhile \w{1,40}) ?[<>=]=? ?`,
  String.raw`(?:max|limit|batch|chunk|page|size|count|capacity)(?!\w{0,30}(?:length|(?<![a-z])age|_ms|seconds|bytes))\w{0,30}(?:: int)? ?= ?`,
]
const LIMIT = new RegExp(String.raw`(?:${CONTEXTS.join('|')})\{?(\w{1,40})\b(?![.(])`, 'gi')
const CONSTANT = /^(\w{1,40})(?:: int)? = (\d[\d_]{0,12}) *$/gm
const DEFAULT_CACHE = { pattern: /\blru_cache(\(\))? *$/m, size: 128 }

/**
 * [G53] Guesses the limits in the Python files at `path`, in ascending order. They only decide how much traffic is
 * sent, so a wrong guess costs time, but fails nobody.
 */
export function findSourceLimits(files: Files, path: string): number[] {
  const prefix = path.replace(/\/?$/, '/').replace(/^\.?\//, '')
  const sources = Object.entries(selectTextFiles(files)).filter(
    ([file]) => file.endsWith('.py') && `${file}/`.startsWith(prefix),
  )
  if (sources.length === 0)
    throw new CheckMistake(`traffic.find_limit(): there is no Python file at "${path}". Name a file or a folder`)
  const code = sources.map(([, text]) => text.replaceAll(/#.*/g, '')).join('\n')
  const constants = new Map([...code.matchAll(CONSTANT)].map(([, name, value]) => [name!, value!]))
  const limits = [...code.matchAll(LIMIT)].map(([, word]) =>
    Number((constants.get(word!) ?? word!).replaceAll('_', '')),
  )
  if (DEFAULT_CACHE.pattern.test(code)) limits.push(DEFAULT_CACHE.size)
  return [...new Set(limits.filter((limit) => Number.isSafeInteger(limit) && limit > 1))].sort((a, b) => a - b)
}
