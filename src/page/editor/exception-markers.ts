import type { Lab } from '../../contract/lab.ts'
import type { Files } from '../../contract/files.ts'
import { resolveWorkspacePath, type Marker } from '../lab/index.ts'
import type { ExceptionsView } from '../../views/reducers/index.ts'

/** Marks each exception at the learner's line that raised it, with the last line of its traceback. */
export function exceptionMarkers({ raised }: ExceptionsView, files: Readonly<Files>, lab: Lab | null): Marker[] {
  return [...raised.values()]
    .flatMap((own) => [...own.values()])
    .flatMap(({ process, seq, frames, message }) => {
      for (const { file, line } of frames.toReversed()) {
        const path = resolveWorkspacePath(process, file, files, lab)
        if (path !== undefined) return [{ path, line, message, seq }]
      }
      return []
    })
}
