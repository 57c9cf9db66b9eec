const DEFINITION = /^(\s*)(?:(?:async\s+)?def|class)\s+(\p{ID_Continue}+)/u
const GLOBAL = /^()(\p{ID_Continue}+) ?(?::[^=]+)?=(?!=)/u

/**
 * Returns the line of each function, class and global variable, by a name such as `pay` or `Ledger.store`. The source
 * need not compile, because a learner may be in the middle of an edit.
 */
export function listDefinitions(source: string): Map<string, number> {
  const lines = new Map<string, number>()
  let around: [indent: string, name: string][] = []
  for (const [i, line] of source.split('\n').entries()) {
    const [, indent = '', name] = DEFINITION.exec(line) ?? GLOBAL.exec(line) ?? []
    if (!name) continue
    around = [...around.filter(([outer]) => outer.length < indent.length), [indent, name]]
    lines.set(around.map(([, one]) => one).join('.'), i + 1)
  }
  return lines
}
