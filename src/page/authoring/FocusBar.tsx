import { ChevronDown, Plus, Trash2 } from 'lucide-react'
import { useState } from 'react'
import { useStore } from 'zustand/react'
import { toLessonPath, type Focus } from '../../authoring/editing/editor-files.ts'
import { foldersUnder } from '../../course/lesson/overlay.ts'
import { canEdit, useWorkspace } from '../lab/index.ts'
import { Button, IconButton, Menu, plainToast, type MenuEntry } from '../design/index.ts'
import { deleteMutant } from './stores/mutants.ts'
import { focusOn } from './stores/navigate.ts'
import { useDraft, useDraftState } from './context.ts'
import { MutantDialog } from './MutantDialog.tsx'
import switches from '../workbench/LayoutSwitch.module.css'
import styles from './Editor.module.css'

/** Chooses the version of the services that the editor shows and the lab runs. */
export function FocusBar() {
  const draft = useDraft()
  const focus = useDraftState((state) => state.focus)
  const files = useStore(draft.files, (state) => state.files)
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const [isNaming, setNaming] = useState(false)
  const entries: MenuEntry[] = [
    ...foldersUnder(files, 'mutants').map((name) => ({
      id: `mutant ${name}`,
      title: name,
      current: focus.kind === 'mutant' && focus.name === name,
      onSelect: () => focusOn(draft, { kind: 'mutant', name }),
    })),
    { id: 'new', title: 'New mutant…', icon: <Plus />, disabled: !isEditable, onSelect: () => setNaming(true) },
  ]
  const remove = (name: string) =>
    plainToast(`Deleted the mutant ${name}.`, { title: 'Undo', run: deleteMutant(draft, name) })
  return (
    <div className={styles.focus} role="group" aria-label="Version of the services">
      <div className={switches.choices}>
        {(['starter', 'solution'] as const).map((kind) => (
          <button key={kind} type="button" aria-pressed={focus.kind === kind} onClick={() => focusOn(draft, { kind })}>
            {kind === 'starter' ? 'Starter' : 'Solution'}
          </button>
        ))}
      </div>
      <Menu label="Mutants" entries={entries}>
        <Button
          size="sm"
          variant={focus.kind === 'mutant' ? 'secondary' : 'quiet'}
          className={styles.mutants}
          data-chosen={focus.kind === 'mutant'}
        >
          <span>{focus.kind === 'mutant' ? `Mutant: ${focus.name}` : 'Mutants'}</span>
          <ChevronDown />
        </Button>
      </Menu>
      {focus.kind === 'mutant' && (
        <IconButton size="sm" label="Delete this mutant" isDisabled={!isEditable} onPress={() => remove(focus.name)}>
          <Trash2 />
        </IconButton>
      )}
      <Reach focus={focus} />
      {isNaming && <MutantDialog onClose={() => setNaming(false)} />}
    </div>
  )
}

/** Says which other versions an edit of the file in front will reach. */
function Reach({ focus }: { focus: Focus }) {
  const { files, write } = useDraft()
  const path = useWorkspace(({ active }) => active)
  const file = useWorkspace((workspace) => workspace.files[workspace.active])
  const isSolved = useStore(files, (state) => `solution/${path}` in state.files)
  const counts = useDraftState(({ reading }) => reading.loaded.lesson.editable?.includes(path))
  if (file === undefined) return null
  if (toLessonPath(path, focus))
    return <p>{path.startsWith('mutant.') ? '' : 'This file is the same in every version.'}</p>
  if (focus.kind === 'mutant') return <p>A mutant is the solution with one deliberate mistake.</p>
  if (focus.kind === 'solution')
    return (
      <p>{isSolved ? 'Learners have to change this file.' : 'Same as the starter. Edit it to add it to the task.'}</p>
    )
  if (isSolved) return <p>The solution has its own copy of this file.</p>
  return (
    <>
      <p>Edits also apply to the solution. {counts ? 'Learners may change it.' : 'Locked for learners.'}</p>
      <Button size="sm" variant="quiet" onPress={() => void write({ [`solution/${path}`]: file })}>
        Keep this as the solution
      </Button>
    </>
  )
}
