import { Users } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import type { Person } from '../../../../contract/school-teach.ts'
import { EmptyState } from '../../../design/index.ts'
import { classAddress } from '../../staff/addresses.ts'
import { Card } from '../../staff/controls.tsx'
import { Figures } from '../Figures.tsx'
import { LearnerDialog } from '../grades/LearnerDialog.tsx'
import { Histogram } from '../Histogram.tsx'
import { LessonDialog } from '../lesson/LessonDialog.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { shareText } from '../../staff/format-text.ts'
import { NeedsAttention } from './Attention.tsx'
import { LessonTable } from './LessonTable.tsx'
import styles from './overview.module.css'
import { Mistakes, StuckLearners } from './Stuck.tsx'

/** [SC23] The class at a glance. */
export function Overview() {
  const { overview, reload } = useClass()
  const [opened, setOpened] = useState<{ lesson: string; learner: Person | undefined } | null>(null)
  const open = (lesson: string, learner?: Person) => setOpened({ lesson, learner })
  const dialog = { onChange: reload, onClose: () => setOpened(null) }
  return (
    <>
      {overview.learners === 0 ? (
        <>
          {overview.attention.length > 0 && <NeedsAttention onOpen={open} />}
          <NoLearners />
        </>
      ) : (
        <div className={styles.cards}>
          <NeedsAttention onOpen={open} />
          <Totals />
          <StuckLearners onOpen={open} />
          <Mistakes />
        </div>
      )}
      <LessonTable onOpen={open} />
      {opened?.learner && <LearnerDialog learner={opened.learner} lesson={opened.lesson} {...dialog} />}
      {opened && !opened.learner && <LessonDialog lesson={opened.lesson} {...dialog} />}
    </>
  )
}

function NoLearners() {
  const { id, canEdit } = useClass()
  return (
    <div className={common.card}>
      <EmptyState icon={<Users />} title="The class has no learners yet">
        {canEdit && (
          <p>
            <Link href={classAddress(id, 'people')}>Invite them</Link>, and{' '}
            <Link href={classAddress(id, 'dates')}>set the term’s dates</Link>.
          </p>
        )}
      </EmptyState>
    </div>
  )
}

function Totals() {
  const { learners, totals, lessons } = useClass().overview
  const graded = lessons.filter(({ grades, excused }) => grades.count + excused > 0).length
  return (
    <Card title="Totals">
      <Figures
        figures={{
          Learners: learners,
          'Median total': shareText(totals.median),
          'Lessons graded': `${graded} of ${lessons.length}`,
        }}
      />
      {totals.count === 0 ? <p className={common.soft}>There are no totals yet.</p> : <Histogram grades={totals} />}
    </Card>
  )
}
