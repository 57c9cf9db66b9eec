import { useState } from 'react'
import { Dialog } from '../design/Dialog.tsx'
import { Button } from '../design/index.ts'
import { FoldedDiff } from '../practice/review/Diff.tsx'
import styles from './IncidentPane.module.css'
import { diffChange } from './stores/post-mortem.ts'
import { useIncidentStores, useResponse } from './use-response.ts'

/** Returns a function that shows one of the release's changes in the editor. */
export function useRevealChange(): (index: number) => void {
  const { lab, response, ui } = useIncidentStores()
  return (index) => {
    const { path, lines } = diffChange(lab, response.getState().open.incident, index)[0]!
    ui.getState().revealCode(path, lines.find(({ sign }) => sign === '+' || sign === '-')?.number ?? 1)
  }
}

/** The release's changes, of which the learner blames one. */
export function Changes() {
  const { open, accuse } = useResponse((state) => state)
  const { changes } = open.incident
  const [viewed, setViewed] = useState<number | null>(null)
  return (
    <>
      <div role="radiogroup" aria-label="The guilty change" className={styles.changes}>
        {changes.map(({ title, file }, index) => (
          <div key={index}>
            <label>
              <input type="radio" name="change" checked={index === open.accused} onChange={() => accuse(index)} />
              <span>
                {title} <small>{file}</small>
              </span>
            </label>
            <Button size="sm" aria-label={`Diff of “${title}”`} onPress={() => setViewed(index)}>
              Diff
            </Button>
          </div>
        ))}
      </div>
      {viewed !== null && <ChangeDialog index={viewed} onClose={() => setViewed(null)} />}
    </>
  )
}

function ChangeDialog({ index, onClose }: { index: number; onClose(): void }) {
  const { lab } = useIncidentStores()
  const incident = useResponse(({ open }) => open.incident)
  const reveal = useRevealChange()
  const edit = () => {
    onClose()
    reveal(index)
  }
  return (
    <Dialog
      title={incident.changes[index]!.title}
      isOpen
      onClose={onClose}
      size="lg"
      scrolls
      actions={<Button onPress={edit}>Open in the editor</Button>}
    >
      <div className={styles.diff}>
        <FoldedDiff files={diffChange(lab, incident, index)} />
      </div>
    </Dialog>
  )
}
