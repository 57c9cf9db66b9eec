import { findClosestName } from '../../../lib/closest-name.ts'
import { importEdit, formatImportStatement } from './import-edit.ts'
import type { Importable } from './importable.ts'
import type { Diagnostic, Position, TextEdit } from './protocol.ts'

export interface QuickFix {
  title: string
  edits: TextEdit[]
}

interface Surroundings {
  text: string
  importable: readonly Importable[]
  /** Resolves to the names that completion offers at a place. */
  namesAt(position: Position): Promise<string[]>
}

/** [U54] Returns the ways to fix one of Pyright's findings, the likeliest first. */
export async function suggestQuickFixes({ code, range }: Diagnostic, around: Surroundings): Promise<QuickFix[]> {
  const { text, importable, namesAt } = around
  const { start, end } = range
  if (code === 'reportUnusedCoroutine')
    return [{ title: 'Add await', edits: [{ range: { start, end: start }, newText: 'await ' }] }]
  if (code !== 'reportUndefinedVariable' && code !== 'reportAttributeAccessIssue') return []
  const word = text.split(/\r?\n/)[start.line]?.slice(start.character, end.character) ?? ''
  if (!/^\w+$/.test(word)) return []
  const imports = (code === 'reportUndefinedVariable' ? importable : [])
    .filter(({ name }) => name === word)
    .map((one) => ({ title: `Add "${formatImportStatement(one)}"`, edits: [importEdit(text, one, importable)] }))
  const meant = findClosestName(word, await namesAt(start))
  return [
    ...imports,
    ...(meant === null ? [] : [{ title: `Change to "${meant}"`, edits: [{ range, newText: meant }] }]),
  ]
}
