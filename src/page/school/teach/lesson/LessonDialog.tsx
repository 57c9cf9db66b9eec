import { isDefenceId } from '../../../../contract/school-defences.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Button } from '../../../design/index.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { DownloadButton, useDownload } from '../../staff/controls.tsx'
import { Figures } from '../Figures.tsx'
import { Histogram } from '../Histogram.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { useClassCard } from '../use-class-card.ts'
import { FIRST_VIEW } from '../../staff/view.ts'
import { roundToHundredths, shareText } from '../../staff/format-text.ts'
import styles from './lesson.module.css'
import { Regrading } from './Regrading.tsx'
import { Similar } from './Similar.tsx'
import { StepTimes } from './StepTimes.tsx'

/** One lesson in the whole class. */
export function LessonDialog({ lesson, onChange, onClose }: { lesson: string; onChange(): void; onClose(): void }) {
  const { id: classId, path, canEdit, overview, show } = useClass()
  const download = useDownload()
  const card = useClassCard(lesson)
  const summary = overview.lessons.find((one) => one.lesson === lesson)
  if (summary === undefined) return null
  const { title, isRetired, pointsMax, grades, passedOnly } = summary
  const archive = `${path}/work.tar.gz?${new URLSearchParams({ lesson })}`
  const showPassed = () => {
    closeDialog(onClose)
    show('grades', { grades: { ...FIRST_VIEW.grades, passedOnly: lesson } })
  }
  const showDefences = () => {
    closeDialog(onClose)
    show('defences')
  }
  return (
    <Dialog title={title} size="md" isOpen onClose={onClose}>
      <div className={common.stack}>
        <div className={styles.summary}>
          <Figures
            figures={{
              Points: roundToHundredths(pointsMax),
              Graded: `${grades.count} of ${overview.learners}`,
              Median: shareText(grades.median),
            }}
          />
          {grades.count > 0 && <Histogram grades={grades} />}
        </div>
        <div className={common.row}>
          <DownloadButton onPress={() => download(archive, `${lesson.split('/').at(-1)}.tar.gz`)}>
            Download the work
          </DownloadButton>
          {passedOnly > 0 && <Button onPress={showPassed}>See the {passedOnly} who passed without handing in</Button>}
        </div>
        {isDefenceId(lesson) ? (
          <div>
            <Button onPress={showDefences}>See the candidates and their marks</Button>
          </div>
        ) : isRetired ? (
          <p>
            This lesson was removed or withdrawn. Its grades are kept, but its work can no longer be regraded or
            compared.
          </p>
        ) : (
          <Regrading classId={classId} canEdit={canEdit} summary={summary} onChange={onChange} />
        )}
        {!isRetired && (card ?? summary.part) && !card?.isSitting && <Similar lesson={lesson} />}
        {!isRetired && card !== undefined && !card.isSitting && <StepTimes lesson={lesson} minutes={card.minutes} />}
      </div>
    </Dialog>
  )
}
