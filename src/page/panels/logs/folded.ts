import { foldLibraryFrames } from '../../../contract/library-frames.ts'
import type { LogEntry } from '../../../views/reducers/index.ts'

const folded = new WeakMap<LogEntry, { from: string; text: string }>()

/** [U48] The text of an entry in the list. The selected entry has all the frames. */
export function foldedText(entry: LogEntry): string {
  const { shown } = entry
  if (!shown.includes('\n')) return shown
  // A traceback grows while it is printed.
  if (folded.get(entry)?.from !== shown) folded.set(entry, { from: shown, text: foldLibraryFrames(shown) })
  return folded.get(entry)!.text
}
