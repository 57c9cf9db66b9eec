import { useStore } from 'zustand/react'
import { PROMISES_FILE, writeFirstPromises } from '../../authoring/editing/first-promises.ts'
import { canEdit, useWorkspace } from '../lab/index.ts'
import { Button } from '../design/index.ts'
import { reveal } from './stores/navigate.ts'
import { useDraft } from './context.ts'
import section from '../playground/breaks/Breaks.module.css'

/** Opens the lesson's promises, after writing a first one if there are none. */
export function Promises() {
  const draft = useDraft()
  const exists = useStore(draft.files, ({ files }) => Object.hasOwn(files, PROMISES_FILE))
  const hasRequests = useStore(draft.state, ({ reading }) => reading.loaded.lesson.requests.length > 0)
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const open = async () => {
    if (!exists) draft.write({ [PROMISES_FILE]: writeFirstPromises((await draft.read()).loaded.lesson) })
    reveal(draft, PROMISES_FILE)
  }
  return (
    <section className={section.section} aria-labelledby="promises">
      <h2 id="promises">Promises</h2>
      <p className={section.soft}>
        A promise is a rule that must always hold. The lab tests it in every check, and with generated traffic.
        {!exists && !hasRequests && ' Save a request in the lesson first.'}
      </p>
      <div className={section.actions}>
        <Button size="sm" isDisabled={!exists && !(isEditable && hasRequests)} onPress={() => void open()}>
          {exists ? 'Open the promises' : 'Add promises'}
        </Button>
      </div>
    </section>
  )
}
