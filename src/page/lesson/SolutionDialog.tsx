import { useState } from 'react'
import { isSameContent } from '../../contract/files.ts'
import { useLesson, useWorkspace } from '../lab/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Tabs } from '../design/index.ts'
import { FileComparison } from '../workbench/FileComparison.tsx'

/** Shows the solution beside the learner's files. */
export default function SolutionDialog({ onClose }: { onClose(): void }) {
  const { solution } = useLesson()
  const files = useWorkspace((workspace) => workspace.files)
  const active = useWorkspace((workspace) => workspace.active)
  const paths = Object.keys(solution).sort()
  const [path, setPath] = useState(paths.includes(active) ? active : (paths[0] ?? ''))
  return (
    <Dialog title="Your files and the solution" isOpen onClose={onClose} size="lg">
      {paths.length === 0 ? (
        'This lesson has no solution.'
      ) : paths.every((path) => isSameContent(files[path], solution[path])) ? (
        'Your files are the same as the solution.'
      ) : (
        <Tabs
          label="Solution files"
          selected={path}
          onSelect={setPath}
          items={paths.map((id) => ({
            id,
            title: id,
            content: <FileComparison path={id} mine={files[id]} theirs={solution[id]} whose="The solution’s" />,
          }))}
        />
      )}
    </Dialog>
  )
}
