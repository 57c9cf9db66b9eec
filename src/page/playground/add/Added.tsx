import { Send, X } from 'lucide-react'
import type { MouseEvent } from 'react'
import type { SavedRequest } from '../../../contract/lesson.ts'
import type { AddPlan, NextStep } from '../../../contract/scaffold.ts'
import { useLessonStores } from '../../lab/index.ts'
import { Button, IconButton, InlineCode } from '../../design/index.ts'
import { Notes } from './Notes.tsx'
import styles from './Add.module.css'

const VIEWS: Record<NextStep['view'], string> = {
  logs: 'Show the logs',
  database: 'Show the rows',
  bus: 'Show the messages',
  dashboards: 'Show the dashboard',
  traces: 'Show the trace',
}

interface AddedProps {
  object: string
  plan: AddPlan
  onSend(request: SavedRequest): void
  onUndo(): void
  onDismiss(): void
}

/** For the buttons that remove the card, which would otherwise take the focus with it. */
const keepFocus = ({ currentTarget }: MouseEvent) => currentTarget.closest('section')?.querySelector('button')?.focus()

/** What was added, and what to try next. */
export function Added({ object, plan, onSend, onUndo, onDismiss }: AddedProps) {
  const { ui } = useLessonStores()
  const { text, request, view } = plan.next
  const send = (what: SavedRequest) => {
    ui.getState().backToNow()
    ui.getState().showPanel('requests')
    onSend(what)
  }
  const show = () => (view === 'dashboards' ? ui.getState().showMetrics(view) : ui.getState().showPanel(view))
  return (
    <div className={styles.added}>
      <div className={styles.head}>
        <b>Added {object}.</b>
        <Button size="sm" variant="quiet" onClickCapture={keepFocus} onPress={onUndo}>
          Undo
        </Button>
        <IconButton size="sm" label="Dismiss" onClickCapture={keepFocus} onPress={onDismiss}>
          <X />
        </IconButton>
      </div>
      <Notes notes={plan.notes} />
      <div>
        <InlineCode text={text} />
      </div>
      <div className={styles.buttons}>
        {request && (
          <Button size="sm" variant="primary" icon={<Send />} onPress={() => send(request)}>
            {request.name}
          </Button>
        )}
        <Button size="sm" onPress={show}>
          {VIEWS[view]}
        </Button>
      </div>
    </div>
  )
}
