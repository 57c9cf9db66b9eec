import { styleText } from 'node:util'
import { withManualPaths } from './manual-paths.ts'

/** Prints text on a terminal. Uses no colour if the output is not a terminal or NO_COLOR is set. */
type Style = Parameters<typeof styleText>[0]
const styled = (style: Style, text: string): string => styleText(style, text, { stream: process.stdout })

const good = (text: string): string => styled('green', text)
export const bad = (text: string): string => styled('red', text)
export const dim = (text: string): string => styled('dim', text)
export const strong = (text: string): string => styled('bold', text)

export const mark = (ok: boolean): string => (ok ? good('\u2713') : bad('\u2717'))
export const say = (text = ''): void => {
  process.stdout.write(`${withManualPaths(text)}\n`)
}
export const warn = (text: string): void => {
  process.stderr.write(`${withManualPaths(text)}\n`)
}
/** Prints each note only once, because a host reads its folder again after every change. */
const said = new Set<string>()
export function sayOnce(line: string): void {
  if (!said.has(line)) warn(line)
  said.add(line)
}
export const sayJson = (value: unknown): void => {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}

/**
 * Makes other people's text safe for a terminal. Control characters are shown, not sent: they could move the cursor,
 * rename the window or reverse the text after them.
 */
export const plain = (text: string): string =>
  text
    .replace(/[\x00-\x08\x0b-\x1f\x7f-\x9f]/g, (c) =>
      c === '\r' ? '' : `\\x${c.charCodeAt(0).toString(16).padStart(2, '0')}`,
    )
    .replace(
      /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g,
      (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
    )

export const indent = (text: string, by: string): string =>
  text
    .split('\n')
    .map((line) => (line === '' ? line : `${by}${line}`))
    .join('\n')

export function seconds(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`
}
