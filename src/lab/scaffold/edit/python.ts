import { indentAt, insertLines } from './text.ts'

/** A logical line of Python: one line, or several that brackets, a long string or a backslash join. */
export interface Statement {
  start: number
  /** After its last line break. */
  end: number
  indent: string
  /** Its text, with comments removed and each string reduced to quotation marks. */
  code: string
}

const COMMENT_OR_STRING = /#[^\r\n]*|("""|''')(?:\\[^]|[^\\])*?\1|"(?:\\[^]|[^"\\\n])*"|'(?:\\[^]|[^'\\\n])*'/g

/** Blanks comments and strings, so that a search finds code only. Offsets stay the same. */
export const maskStringsAndComments = (text: string): string =>
  text.replace(COMMENT_OR_STRING, (found) => (found.startsWith('#') ? ' ' : '"').repeat(found.length))

export function splitStatements(text: string): Statement[] {
  const masked = maskStringsAndComments(text)
  const statements: Statement[] = []
  let [start, depth] = [text.startsWith('\uFEFF') ? 1 : 0, 0]
  for (const { 0: token, index } of masked.matchAll(/\\\r?\n|[()[\]{}\n]|$/g)) {
    if (/[([{]/.test(token)) depth++
    else if (/[)\]}]/.test(token)) depth--
    else if (depth === 0 && !token.startsWith('\\')) {
      const end = index + token.length
      const code = masked.slice(start, end).trim()
      if (code !== '') statements.push({ start, end, indent: indentAt(text, start), code })
      start = end
    }
  }
  return statements
}

/** The statements in the block that `statements[at]` opens. */
export function getBlockStatements(statements: readonly Statement[], at: number): Statement[] {
  const rest = statements.slice(at + 1)
  const end = rest.findIndex(({ indent }) => indent.length <= statements[at]!.indent.length)
  return end < 0 ? rest : rest.slice(0, end)
}

/** Adds an import after those at the top. `isOwn` tells the project's modules, which form a group of their own. */
export function addImport(text: string, line: string, isOwn: (module: string) => boolean): string {
  const top = splitStatements(text).filter(({ indent }) => indent === '')
  const first = top.findIndex(({ code }) => /^(@|(async\s+)?def\s|class\s)|\bFastAPI\s*\(/.test(code))
  const head = first < 0 ? top : top.slice(0, first)
  const last = head.findLast(({ code }) => /^(import|from)\s/.test(code)) ?? head.find(({ code }) => /^"+$/.test(code))
  if (last === undefined) return insertLines(text, top[0]?.start ?? text.length, line)
  const module = /^(?:import|from)\s+(\.|\w+)/.exec(last.code)?.[1] ?? ''
  return insertLines(text, last.end, module === '.' || isOwn(module) ? line : `\n${line}`)
}

/**
 * Adds a line below the statement that creates the FastAPI application, and below the routers that directly follow it.
 * Returns null unless there is exactly one such statement, or one for the variable `served`.
 */
export function addBelowApp(text: string, served: string, lineFor: (app: string) => string): string | null {
  const statements = splitStatements(text)
  const apps = statements.flatMap(({ code }, at) => {
    const name = /^(\w+)\s*(?::[^=]+)?=\s*(?:fastapi\.)?FastAPI\s*\(/.exec(code)?.[1]
    return name === undefined ? [] : [{ name, at }]
  })
  const [app, other] = apps.length === 1 ? apps : apps.filter(({ name }) => name === served)
  if (app === undefined || other !== undefined) return null
  const { indent } = statements[app.at]!
  const follows = (next: Statement | undefined): boolean =>
    next?.indent === indent && /^\w+\.(include_router|set_up)\(/.test(next.code)
  let { at } = app
  while (follows(statements[at + 1])) at++
  return insertLines(text, statements[at]!.end, indent + lineFor(app.name))
}
