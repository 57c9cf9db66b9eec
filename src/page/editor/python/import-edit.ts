import { ORIGINS, type Importable } from './importable.ts'
import type { TextEdit } from './protocol.ts'

export const formatImportStatement = ({ name, module }: Importable): string =>
  module === null ? `import ${name}` : `from ${module} import ${name}`

/** An import at the top of a file. Lines count from 0, and `end` is the one after it. */
interface Statement {
  module: string
  isFrom: boolean
  start: number
  end: number
}

/**
 * [U54] Returns the edit that imports a name where isort would put it: in the module's existing statement, or in a new
 * one in its group. `known` tells to which group the other imports belong.
 */
export function importEdit(text: string, wanted: Importable, known: readonly Importable[]): TextEdit {
  const lines = text.split(/\r?\n/)
  const { first, statements } = headOf(lines)
  const insert = (line: number, character: number, newText: string): TextEdit => ({
    range: { start: { line, character }, end: { line, character } },
    newText,
  })
  /** The file may not end with a line break. */
  const insertLines = (line: number, added: string): TextEdit =>
    line < lines.length ? insert(line, 0, `${added}\n`) : insert(line - 1, lines.at(-1)!.length, `\n${added}`)

  for (const { module, isFrom, start, end } of statements) {
    if (!isFrom || module !== wanted.module) continue
    if (/\(\s*$/.test(lines[start]!)) {
      const later = lines.slice(start + 1, end - 1).findIndex((line) => isBefore(wanted.name, line.trim()))
      const isOpenEnded = later < 0 && !/[,(]\s*(#.*)?$/.test(lines[end - 2]!)
      return insertLines(isOpenEnded ? start + 1 : later < 0 ? end - 1 : start + 1 + later, `    ${wanted.name},`)
    }
    const [, head, list] = /^(from \S+ import +)(\w[\w ,]*?)\s*(#.*)?$/.exec(lines[start]!) ?? []
    if (head === undefined || list === undefined) continue
    const later = [...list.matchAll(/\w[^,]*/g)].find(([name]) => isBefore(wanted.name, name))
    return later === undefined
      ? insert(start, head.length + list.length, `, ${wanted.name}`)
      : insert(start, head.length + later.index, `${wanted.name}, `)
  }

  const statement = formatImportStatement(wanted)
  if (statements.length === 0) {
    const before = first > 0 ? '\n' : ''
    return insertLines(first, `${before}${statement}${lines[first]?.trim() ? '\n' : ''}`)
  }
  const groupOf = ({ module }: Statement): number => {
    if (module === '__future__') return -1
    const top = module.split('.')[0]
    return ORIGINS.indexOf(known.find(({ name, module }) => module === null && name === top)?.origin ?? 'project')
  }
  const group = ORIGINS.indexOf(wanted.origin)
  const keyOf = (isFrom: boolean, module: string) => `${Number(isFrom)}${module.toLowerCase()}`
  const key = keyOf(wanted.module !== null, wanted.module ?? wanted.name)
  const same = statements.filter((one) => groupOf(one) === group)
  if (same.length > 0)
    return insertLines(same.find((one) => keyOf(one.isFrom, one.module) > key)?.start ?? same.at(-1)!.end, statement)
  const next = statements.find((one) => groupOf(one) > group)
  return next ? insertLines(next.start, `${statement}\n`) : insertLines(statements.at(-1)!.end, `\n${statement}`)
}

/** Constants come first, then classes, then the rest. */
function isBefore(name: string, other: string): boolean {
  const keyOf = (one: string) => `${/^[A-Z_\d]{2,}\b/.test(one) ? 0 : /^[A-Z]/.test(one) ? 1 : 2}${one.toLowerCase()}`
  return keyOf(name) < keyOf(other)
}

/** Finds the imports before a file's first other statement, and the line after its docstring. */
function headOf(lines: readonly string[]): { first: number; statements: Statement[] } {
  const after = (from: number, isLast: (line: string, i: number) => boolean) =>
    lines.findIndex((line, i) => i >= from && isLast(line, i)) + 1 || from + 1
  let first = 0
  const statements: Statement[] = []
  for (let at = 0; at < lines.length;) {
    const [start, line] = [at, lines[at]!]
    const quotes = /^r?("""|''')/.exec(line)?.[1]
    const [, keyword, module] = /^(from|import) +([\w.]+)/.exec(line) ?? []
    if (quotes !== undefined) first = at = after(at, (one, i) => one.split(quotes).length > (i === start ? 2 : 1))
    else if (module !== undefined) {
      at = after(at, (one) => (/^[^#]*\(/.test(line) ? /^[^#]*\)/.test(one) : !one.endsWith('\\')))
      statements.push({ module, isFrom: keyword === 'from', start, end: at })
    } else if (at === 0 && line.startsWith('#!')) first = ++at
    else if (/^\s*(#|$)/.test(line)) at++
    else break
  }
  return { first, statements }
}
