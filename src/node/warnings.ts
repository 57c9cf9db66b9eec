import { withManualPaths } from './manual-paths.ts'

export const warn = (text: string): void => {
  process.stderr.write(`${withManualPaths(text)}\n`)
}

const said = new Set<string>()

/** Prints each warning only once, because a host reads its folder again after every change. */
export function warnOnce(line: string): void {
  if (!said.has(line)) warn(line)
  said.add(line)
}
