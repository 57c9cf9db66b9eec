import { useState } from 'react'
import type { DefenceRoll } from '../../../contract/school-defences.ts'
import { Button } from '../../design/index.ts'
import { Loading, Stale } from '../staff/controls.tsx'
import { useClass } from '../staff/use-class.ts'
import { useResource } from '../use-resource.ts'
import styles from './defences.module.css'
import { Room } from './Room.tsx'
import { ScheduleDialog } from './ScheduleDialog.tsx'

/** Milliseconds between two requests. */
const POLL = 5000

/** [DF22] A class's defences, as its staff see them. */
export function Defences() {
  const { path, canEdit, reload: reloadClass } = useClass()
  const {
    data: rolls,
    problem,
    reload,
  } = useResource<DefenceRoll[]>(`${path}/defences`, (known) => (known?.length ? POLL : false))
  const [edited, setEdited] = useState<DefenceRoll | 'new' | null>(null)
  if (rolls === undefined) return <Loading what="the defences" problem={problem} />
  const onChange = () => {
    reload()
    reloadClass()
  }
  return (
    <>
      <div className={styles.line}>
        <p>
          In a defence, each learner finds bugs that the school has put into their own hand-in, in a supervised room.
          Each defence has its own column under Grades.
        </p>
        {canEdit && (
          <Button variant={rolls.length === 0 ? 'primary' : 'secondary'} onPress={() => setEdited('new')}>
            Schedule a defence…
          </Button>
        )}
      </div>
      <Stale problem={problem} />
      {rolls.map((roll) => (
        <Room key={roll.lesson} roll={roll} onChange={onChange} onEdit={() => setEdited(roll)} />
      ))}
      {edited && (
        <ScheduleDialog
          roll={edited === 'new' ? undefined : edited}
          onChange={onChange}
          onClose={() => setEdited(null)}
        />
      )}
    </>
  )
}
