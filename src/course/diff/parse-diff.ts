import type { SourceProblem } from '../../contract/lab.ts'
import type { Hunk } from '../../contract/sitting.ts'
import { withoutBom } from '../../lib/without-bom.ts'

const HELP =
  'Write it as `git diff --relative` does: the lines --- a/FILE and +++ b/FILE, a line @@, then lines that begin with a space, - or +.'
/** Git's lines between two files. */
const HEADER = /^(diff |index |new file mode|deleted file mode|old mode|new mode)/

/**
 * Reads a unified diff. The numbers after @@ are ignored, so that people can edit it by hand. Text before the first
 * file is a comment.
 */
export function readDiff(text: string, file: string, problems: SourceProblem[]): Hunk[] {
  const lines = withoutBom(text)
    .replace(/(\r?\n)+$/, '')
    .split(/\r?\n/)
  const wrong = (index: number, message: string): Hunk[] => {
    problems.push({ file, line: index + 1, key: '', message, help: HELP })
    return []
  }
  const hunks: Hunk[] = []
  let empty: Hunk | null = null
  let hunk: Hunk | null = null
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!
    if (line.startsWith('--- ') && lines[i + 1]?.startsWith('+++ ')) {
      const [from, to] = [pathIn(line), pathIn(lines[++i]!)]
      if (from !== null && to !== null && from !== to)
        return wrong(i, `a diff cannot rename ${from}: delete it, and add ${to}`)
      empty = { path: to ?? from ?? '', before: from === null ? null : '', after: to === null ? null : '' }
      hunk = null
    } else if (empty === null || HEADER.test(line)) continue
    else if (line.startsWith('@@')) hunks.push((hunk = { ...empty }))
    else if (hunk === null) return wrong(i, 'an @@ line is missing above this line')
    else if (line.startsWith('\\')) return wrong(i, `${hunk.path} must end with a newline`)
    else if (!addLine(hunk, line)) return wrong(i, 'this line must begin with a space, - or +')
  }
  if (hunks.length === 0) return wrong(0, 'this diff changes nothing')
  const lost = hunks.find(({ before, after }) => before === '' && after !== null)
  return lost ? wrong(0, `a change to ${lost.path} has no context line to show where it belongs`) : hunks
}

/** The line on which one of a diff's `hunks` begins. */
export function lineOfHunk(text: string, hunks: readonly Hunk[], hunk: Hunk): number {
  const lines = text.split('\n').flatMap((line, i) => (line.startsWith('@@') ? [i + 1] : []))
  return lines.at(hunks.indexOf(hunk) - hunks.length)!
}

function pathIn(line: string): string | null {
  const path = line.slice('--- '.length).split('\t')[0]!.trim()
  return path === '/dev/null' ? null : path.replace(/^[ab]\//, '')
}

/** Editors remove the single space of an empty line that stays. */
function addLine(hunk: Hunk, line: string): boolean {
  const sign = line[0] ?? ' '
  if (sign !== '+' && hunk.before !== null) hunk.before += `${line.slice(1)}\n`
  if (sign !== '-' && hunk.after !== null) hunk.after += `${line.slice(1)}\n`
  return ' -+'.includes(sign)
}
