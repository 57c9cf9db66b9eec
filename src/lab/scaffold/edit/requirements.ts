import { indentAt, insertLines, lineStart, nextLine, splice } from './text.ts'

/** Adds a requirement such as `redis==8.2.*` to a list of packages. Each returns null for a file that it cannot edit. */

export function addToRequirements(text: string, requirement: string): string | null {
  // Once one line has a hash, pip refuses those without.
  return /--hash[=\s]/.test(text) ? null : insertLines(text, text.length, requirement)
}

/** `line`: where the Dockerfile's `pip install` begins. */
export function addToDockerfile(text: string, line: number, requirement: string): string {
  let at = 0
  for (
    let number = 1;
    number < line || (at < text.length && /\\\s*$/.test(text.slice(at, nextLine(text, at))));
    number++
  )
    at = nextLine(text, at)
  return insertLines(text, nextLine(text, at), `RUN pip install --no-cache-dir "${requirement}"`)
}

/** For a pyproject.toml, in the standard's form or in Poetry's, and for a Pipfile. */
export function addToToml(text: string, requirement: string): string | null {
  const project = tableIn(text, 'project')
  const list = project && /^[ \t]*dependencies\s*=\s*\[/m.exec(text.slice(...project))
  if (project && list) return addToArray(text, project[0] + list.index + list[0].length, `"${requirement}"`)
  const table = tableIn(text, 'tool.poetry.dependencies') ?? tableIn(text, 'packages')
  if (table) return insertLines(text, lastLineOf(text, table), asTableRow(requirement))
  if (project === null || /^\s*dynamic\s*=[^\]]*dependencies/m.test(text.slice(...project))) return null
  return insertLines(text, lastLineOf(text, project), `dependencies = ["${requirement}"]`)
}

/** The range of a table's rows. */
function tableIn(text: string, name: string): [number, number] | null {
  const headers = [...text.matchAll(/^\uFEFF?[ \t]*\[\[?\s*([\w.-]+)\s*\]\]?[ \t]*(?:#.*)?$/gm)]
  const at = headers.findIndex((header) => header[1] === name)
  return at < 0 ? null : [nextLine(text, headers[at]!.index), headers[at + 1]?.index ?? text.length]
}

/** The end of a table's last row. Blank lines and comments after it belong to the next table. */
function lastLineOf(text: string, [from, to]: [number, number]): number {
  const last = [...text.slice(from, to).matchAll(/^[ \t]*[^\s#]/gm)].at(-1)
  return last === undefined ? from : nextLine(text, from + last.index)
}

function asTableRow(requirement: string): string {
  const [, name, extra, version] = /^([\w-]+)(?:\[([\w,-]+)\])?([^;]*)/.exec(requirement)!
  const quoted = `"${version || '*'}"`
  return `${name} = ${extra === undefined ? quoted : `{version = ${quoted}, extras = ["${extra.replaceAll(',', '", "')}"]}`}`
}

/** `open`: the offset after the array's opening bracket. */
function addToArray(text: string, open: number, item: string): string | null {
  let last: { start: number; end: number; comma?: number } | null = null
  for (const { 0: token, index } of text.slice(open).matchAll(/#.*|"(?:\\.|[^"\\\n])*"|'[^'\n]*'|[,\]]/g)) {
    const at = open + index
    if (/^["']/.test(token)) last = { start: at, end: at + token.length }
    else if (token === ',' && last) last.comma = at
    else if (token === ']') {
      if (last === null) return splice(text, open, open, item)
      if (lineStart(text, at) <= (last.comma ?? last.start)) return splice(text, last.end, last.end, `, ${item}`)
      const added = insertLines(text, lineStart(text, at), `${indentAt(text, last.start) || '    '}${item},`)
      return last.comma !== undefined ? added : splice(added, last.end, last.end, ',')
    }
  }
  return null
}
