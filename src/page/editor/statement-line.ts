/** What comes before the next statement that runs: a blank line, a comment, a decorator, a `def`, or a docstring. */
const SKIPPED = /^[ \t]*(?:|#.*|@.*|(?:async +)?def [^]*?:[ \t]*(?:#.*)?|"""[^]*?""")\n/

/**
 * [DB6] The line at which a breakpoint can stop, from a line on. A `def` runs only when its module is imported, so a
 * breakpoint there moves into the function.
 */
export function findBreakableLine(lines: readonly string[], line: number): number {
  let rest = lines.slice(line - 1).join('\n')
  for (let skipped = SKIPPED.exec(rest); skipped; skipped = SKIPPED.exec(rest)) rest = rest.slice(skipped[0].length)
  return rest.trim() === '' ? line : lines.length - rest.split('\n').length + 1
}
