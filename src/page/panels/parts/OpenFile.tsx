import { FileCode2 } from 'lucide-react'
import { openLine } from '../../lab/stores/follow-line.ts'
import { resolveWorkspacePath, useLessonStores, useRun, useWorkspace } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'

/** Opens a file from an event. The process names the file as it sees it; the editor needs the workspace's path. */
export function OpenFile({ seq, process, file, line }: { seq: number; process: string; file: string; line: number }) {
  const stores = useLessonStores()
  const lab = useRun((run) => run.lab)
  const path = useWorkspace((workspace) => resolveWorkspacePath(process, file, workspace.files, lab))
  if (path === undefined) return null
  return (
    <Button
      size="sm"
      icon={<FileCode2 aria-hidden />}
      onPress={() => openLine(stores, { viewed: seq }, { file: path, line })}
    >
      Open {path}:{line}
    </Button>
  )
}
