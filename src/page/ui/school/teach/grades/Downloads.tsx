import { useState } from 'react'
import type { ExamRoll } from '../../../../../contract/school-exams.ts'
import type { ClassOverview } from '../../../../../contract/school-teach.ts'
import { plural } from '../../../../../lib/plural.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../close-dialog.ts'
import { DownloadButton, useDownload } from '../controls.tsx'
import styles from '../teach.module.css'
import { useClass } from '../use-class.ts'

const NONE_PENDING = { waiting: 0, sitting: 0 }

/** [SC26, SC62] */
export function Downloads() {
  const [school, download, { path }] = [useSchool(), useDownload(), useClass()]
  const [{ waiting, sitting }, setPending] = useState(NONE_PENDING)
  const gradebook = () => download(`${path}/gradebook.csv`, 'gradebook.csv')
  // The overview that the page has may be from before the deadline.
  const unlessWaiting = async () => {
    const [{ lessons }, rolls] = await Promise.all([
      school.request<ClassOverview>('GET', `${path}/overview`),
      school.request<ExamRoll[]>('GET', `${path}/candidates`),
    ])
    const sittings = rolls.flatMap(({ candidates }) => candidates.flatMap((one) => one.sittings))
    const pending = {
      waiting: lessons.reduce((sum, lesson) => sum + lesson.waiting, 0),
      sitting: sittings.filter(({ ending }) => ending === null).length,
    }
    setPending(pending)
    if (pending.waiting + pending.sitting === 0) await gradebook()
  }
  const close = () => setPending(NONE_PENDING)
  return (
    <div className={styles.end}>
      <DownloadButton onPress={unlessWaiting}>Download the gradebook</DownloadButton>
      <DownloadButton onPress={() => download(`${path}/work.tar.gz`, 'work.tar.gz')}>Download all work</DownloadButton>
      {waiting + sitting > 0 && (
        <Dialog
          title={sitting > 0 ? 'An exam is still running' : 'Work is waiting for the grader'}
          isOpen
          onClose={close}
        >
          <div className={styles.stack}>
            <p>
              {plural(waiting + sitting, 'grade')} may still change. For final grades, download the gradebook again
              later.
              {sitting > 0 &&
                ' Until then, a running sitting counts for nothing. The Exams tab says who is still sitting.'}
              {waiting > 0 && ' The last column says whose work is waiting.'}
            </p>
            <Form button="Download it anyway" isPrimary onSubmit={() => gradebook().then(() => closeDialog(close))} />
          </div>
        </Dialog>
      )}
    </div>
  )
}
