import type { ClipboardEvent } from 'react'
import type { LogEntry } from '../../../views/reducers/index.ts'

const closed = (text: string | null | undefined): string => (text ?? '').replaceAll(/\s/g, '')

/** Copies whole entries as their services wrote them. A word within an entry is copied as it is. */
export function copyAsWritten(event: ClipboardEvent<HTMLElement>, entries: readonly LogEntry[]): void {
  const selection = document.getSelection()
  if (selection === null || selection.isCollapsed) return
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-row]')].filter((row) =>
    selection.containsNode(row, true),
  )
  const [first] = rows
  if (
    first === undefined ||
    (rows.length === 1 && !closed(selection.toString()).endsWith(closed(first.lastElementChild?.textContent)))
  )
    return
  event.clipboardData.setData('text/plain', rows.map((row) => entries[Number(row.dataset['row'])]!.text).join('\n'))
  event.preventDefault()
}
