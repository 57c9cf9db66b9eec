import type { Files } from '../../contract/files.ts'
import type { Incident } from '../../contract/incident.ts'
import { diffLines } from '../../course/diff/line-diff.ts'
import { applyChanges } from '../defence/releases.ts'
import { selectPython } from '../locate/python-program.ts'

/**
 * [IN6] Returns the indexes of the changes of which a version has no trace. A repair may touch any line, so a change
 * counts as kept while the file has more of one of its new lines than the learner's own file has.
 */
export function listUndone(own: Files, { changes }: Pick<Incident, 'changes'>, version: Files): number[] {
  const [before, now] = [selectPython(own), selectPython(version)]
  const countIn = (source = '', line: string): number => source.split('\n').filter((one) => one.trim() === line).length
  return changes.flatMap((change, i) => {
    const { file } = change
    const edits = diffLines(before[file]!, applyChanges(own, [change])[file]!).filter(({ sign }) => sign !== ' ')
    const surplus = (line: string): number => countIn(now[file], line) - countIn(before[file], line)
    const added = edits.filter(({ sign, text }) => sign === '+' && text.trim() !== '')
    const isKept =
      added.length > 0
        ? added.some(({ text }) => surplus(text.trim()) > 0)
        : edits.some(({ text }) => surplus(text.trim()) < 0)
    return isKept ? [] : i
  })
}
