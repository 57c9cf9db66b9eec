import { useState } from 'react'
import { isSameContent } from '../../contract/files.ts'
import { useUi, useWorkspace } from '../lab/index.ts'
import type { Deployment } from './stores/state.ts'
import { Dialog } from '../design/Dialog.tsx'
import { Button, EmptyState, Tabs } from '../design/index.ts'
import { FileComparison } from '../workbench/FileComparison.tsx'

type Change = Deployment['changes'][number]

interface Props {
  title: string
  changes: readonly Change[]
  /** The path of the file to show first. */
  first: string
  onClose(): void
}

/** Shows the diff of each file in a deployment. */
export function DeploymentDialog({ title, changes, first, onClose }: Props) {
  const [path, setPath] = useState(first)
  const revealCode = useUi((ui) => ui.revealCode)
  const exists = useWorkspace(({ files }) => files[path] !== undefined)
  const edit = () => {
    onClose()
    revealCode(path, firstChangedLine(changes.find((change) => change.path === path)!))
  }
  return (
    <Dialog
      title={title}
      isOpen
      onClose={onClose}
      size="lg"
      actions={
        <Button isDisabled={!exists} onPress={edit}>
          Open in the editor
        </Button>
      }
    >
      <Tabs
        label="Deployed files"
        selected={path}
        onSelect={setPath}
        items={changes.map((change) => ({ id: change.path, title: change.path, content: <Diff {...change} /> }))}
      />
    </Dialog>
  )
}

function Diff({ path, before, after }: Change) {
  if (isSameContent(before ?? '', after ?? ''))
    return <EmptyState title={before === null || after === null ? 'This file is empty' : 'This file did not change'} />
  return (
    <FileComparison
      path={path}
      mine={before}
      theirs={after}
      whose="The deployment’s"
      labels={[before === null ? 'Before (no file)' : 'Before', after === null ? 'After (deleted)' : 'After']}
    />
  )
}

function firstChangedLine({ before, after }: Change): number {
  if (typeof before !== 'string' || typeof after !== 'string') return 1
  const [old, lines] = [before.split('\n'), after.split('\n')]
  return lines.findIndex((line, i) => line !== old[i]) + 1 || lines.length
}
