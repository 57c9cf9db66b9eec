import type { Lab } from '../../../contract/lab.ts'
import { getFileText, type Files } from '../../../contract/files.ts'
import { resolveWorkspacePath, type Marker } from '../../stores/index.ts'
import type { Exception, ExceptionsView } from '../../../views/reducers/index.ts'

/**
 * Marks each exception at the learner's line that raised it, with the last line of its traceback. The marker disappears
 * when that line changes: `seen` holds the line as it was when the exception was first shown.
 */
export function exceptionMarkers(
  { raised }: ExceptionsView,
  files: Readonly<Files>,
  lab: Lab | null,
  seen: WeakMap<Exception, string>,
): Marker[] {
  return [...raised.values()]
    .flatMap((own) => [...own.values()])
    .flatMap((exception) => {
      const { process, frames, message } = exception
      for (const { file, line } of frames.toReversed()) {
        const path = resolveWorkspacePath(process, file, files, lab)
        if (path === undefined) continue
        const text = getFileText(files, path)?.split(/\r\n?|\n/)[line - 1] ?? ''
        if (!seen.has(exception)) seen.set(exception, text)
        return seen.get(exception) === text ? [{ path, line, message }] : []
      }
      return []
    })
}
