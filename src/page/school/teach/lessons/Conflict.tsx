import { useLocation } from 'wouter'
import type { ListedLesson } from '../../../../contract/school-lessons.ts'
import { Button } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { correctionAddress } from '../../staff/addresses.ts'
import { Warning } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'

interface ConflictProps {
  classId: string
  current: ListedLesson
  /** The draft does not come from this class. */
  isNew: boolean
  /** Gets the edition that is replaced. */
  onReplace(edition: number): Promise<unknown>
}

/** [SC104] The class has an edition that the author has not begun with. */
export function Conflict({ classId, current: { id, title, edition, changed }, isNew, onReplace }: ConflictProps) {
  const [, goTo] = useLocation()
  const last = changed && `${changed.by ?? 'Somebody'} changed it on ${timeText(changed.at)}.`
  return (
    <>
      <Warning>
        {isNew
          ? `The class already has a lesson in the folder ${id}: “${title}”. To have both, rename your lesson’s folder.`
          : `“${title}” has changed since you started editing, and your draft lacks that change.`}{' '}
        {last}
      </Warning>
      <div className={common.row}>
        <Button variant="primary" onPress={() => goTo(correctionAddress(classId, id))}>
          Open the class’s edition
        </Button>
        <Form button="Replace it with mine" onSubmit={() => onReplace(edition)} />
      </div>
      <p className={common.soft}>Your draft is kept either way, and a replaced edition can be restored.</p>
    </>
  )
}
