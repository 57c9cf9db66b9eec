import { useState } from 'react'
import type { ExamRoll } from '../../../../contract/school-exams.ts'
import { NOT_FINAL, type NotFinal } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { DownloadButton, useDownload } from '../../staff/controls.tsx'
import styles from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'

/** `sitting`: how many are still sitting an exam. */
interface Unfinished {
  file: string
  grades: [why: NotFinal, count: number][]
  sitting: number
}

/** [SC26, SC62, SC135] */
export function Downloads() {
  const [school, download, { path }] = [useSchool(), useDownload(), useClass()]
  const [unfinished, setUnfinished] = useState<Unfinished>()
  const save = (file: string) => download(`${path}/${file}`, file)
  // The overview that the page has may be from before the deadline.
  const saveIfFinal = async (file: string) => {
    const [counts, rolls] = await Promise.all([
      school.request<Partial<Record<NotFinal, number>>>('GET', `${path}/gradebook/not-final`),
      school.request<ExamRoll[]>('GET', `${path}/candidates`),
    ])
    const sittings = rolls.flatMap(({ candidates }) => candidates.flatMap((one) => one.sittings))
    const sitting = sittings.filter(({ ending }) => ending === null).length
    const grades = Object.entries(counts) as Unfinished['grades']
    if (grades.length + sitting === 0) await save(file)
    else setUnfinished({ file, grades, sitting })
  }
  const close = () => setUnfinished(undefined)
  return (
    <div className={styles.end}>
      <DownloadButton onPress={() => saveIfFinal('gradebook.csv')}>Download the gradebook</DownloadButton>
      <DownloadButton onPress={() => saveIfFinal('gradebook-moodle.csv')}>Download for Moodle</DownloadButton>
      <DownloadButton onPress={() => save('work.tar.gz')}>Download all work</DownloadButton>
      {unfinished && (
        <Dialog title="The grades are not final" isOpen onClose={close}>
          <div className={styles.stack}>
            <ul className={styles.list}>
              {unfinished.grades.map(([why, count]) => (
                <li key={why}>{`${plural(count, 'grade')} ${count === 1 ? 'is' : 'are'} ${NOT_FINAL[why]}.`}</li>
              ))}
              {unfinished.sitting > 0 && (
                <li>
                  An exam is still running, and {plural(unfinished.sitting, 'sitting')} cannot count yet. The Exams tab
                  says who is still sitting.
                </li>
              )}
            </ul>
            <p>
              {unfinished.grades.length > 0 && 'The file’s column “Not final” names each of these grades. '}
              For final grades, download the file again later.
            </p>
            <Form
              button="Download it anyway"
              isPrimary
              onSubmit={() => save(unfinished.file).then(() => closeDialog(close))}
            />
          </div>
        </Dialog>
      )}
    </div>
  )
}
