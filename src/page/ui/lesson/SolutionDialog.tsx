import { useEffect, useState } from 'react'
import { isSameContent } from '../../../contract/files.ts'
import { useAppStores, useLesson, useWorkspace } from '../../stores/index.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Tabs } from '../design/index.ts'
import { FileComparison } from '../workbench/FileComparison.tsx'
import { SolutionQuestion } from './SolutionQuestion.tsx'

/** Shows the solution beside the learner's files, after they have confirmed that they want to see it. */
export default function SolutionDialog({ onClose }: { onClose(): void }) {
  const [wanted, setWanted] = useState(false)
  if (wanted) return <Comparison onClose={onClose} />
  return (
    <SolutionQuestion onShow={() => setWanted(true)} onClose={onClose}>
      It shows one way to pass every check, next to your own files, which are not changed.
    </SolutionQuestion>
  )
}

function Comparison({ onClose }: { onClose(): void }) {
  const { id: lessonId, solution } = useLesson()
  const { progress } = useAppStores()
  useEffect(() => void progress.getState().noteSolutionUsed(lessonId), [progress, lessonId])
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
            content: (
              <FileComparison path={id} mine={files[id] ?? ''} theirs={solution[id] ?? ''} whose="The solution’s" />
            ),
          }))}
        />
      )}
    </Dialog>
  )
}
