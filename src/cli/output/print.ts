import { styleText } from 'node:util'
import { withManualPaths } from '../../node/manual-paths.ts'

/** Prints text on a terminal. Uses no colour if the output is not a terminal or NO_COLOR is set. */
type Style = Parameters<typeof styleText>[0]
const styled = (style: Style, text: string): string => styleText(style, text, { stream: process.stdout })

const good = (text: string): string => styled('green', text)
export const bad = (text: string): string => styled('red', text)
export const dim = (text: string): string => styled('dim', text)
export const strong = (text: string): string => styled('bold', text)

export const mark = (ok: boolean): string => (ok ? good('\u2713') : bad('\u2717'))
export const printLine = (text = ''): void => {
  process.stdout.write(`${withManualPaths(text)}\n`)
}
export const printJson = (value: unknown): void => {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}

export function seconds(ms: number): string {
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`
}
