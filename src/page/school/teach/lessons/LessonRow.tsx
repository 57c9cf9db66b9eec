import { useState } from 'react'
import { useLocation } from 'wouter'
import type { ClassLessons, ListedLesson } from '../../../../contract/school-lessons.ts'
import { Badge, Button } from '../../../design/index.ts'
import { Problem } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { correctionAddress } from '../../staff/addresses.ts'
import { Confirm } from '../../staff/Confirm.tsx'
import type { ActionRequest } from '../../staff/effects/FormEffect.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { joinWithDots } from '../../staff/format-text.ts'
import { EditionsDialog } from './EditionsDialog.tsx'
import { PlaceField, parsePlaceField } from './PlaceField.tsx'
import { WithdrawalFields } from './WithdrawalFields.tsx'

interface RowProps {
  lesson: ListedLesson
  list: ClassLessons
  onChange(): void
}

/** [SC106] One lesson of a class, with all that can be done to it. */
export function LessonRow({ lesson, list, onChange }: RowProps) {
  const { id, title, edition, isAdded, isSitting, isWithdrawn, problem, changed } = lesson
  const school = useSchool()
  const { id: classId, path: ofClass, canEdit } = useClass()
  const [, goTo] = useLocation()
  const [hasDialog, setDialog] = useState(false)
  const path = `${ofClass}/lessons/${id}`
  const sending = (requestOf: (values: Record<string, string>) => ActionRequest) => ({
    preview: requestOf,
    onConfirm: (values: Record<string, string>) => school.request(...requestOf(values)).finally(onChange),
  })
  const which = edition === 0 ? 'The course’s edition' : `Edition ${edition}`
  return (
    <li>
      <div>
        <b>{title}</b> {edition > 0 && <Badge>{isAdded ? 'Added' : 'Corrected'}</Badge>}{' '}
        {isWithdrawn && <Badge meaning="degraded">Withdrawn</Badge>}
        {changed && <p className={common.soft}>{joinWithDots(which, changed.by ?? false, timeText(changed.at))}</p>}
        <Problem text={problem} />
      </div>
      <div className={common.end}>
        {changed && (
          <Button size="sm" aria-label={`Editions of ${title}`} onPress={() => setDialog(true)}>
            Editions
          </Button>
        )}
        {canEdit && !isSitting && (
          <Button size="sm" aria-label={`Correct ${title}`} onPress={() => goTo(correctionAddress(classId, id))}>
            Correct
          </Button>
        )}
        {canEdit && (
          <>
            <Confirm
              opener="Move"
              label={`Move ${title}`}
              title={`Move “${title}”`}
              button="Move it"
              fields={<PlaceField list={list} moved={lesson} />}
              {...sending((values) => ['PUT', `${path}/place`, { ...parsePlaceField(values) }])}
            >
              {isAdded ? 'This lesson can move to any part.' : 'A built-in lesson can move only within its part.'} Its
              dates do not change.
            </Confirm>
            {/* One button in both states, so that it keeps the focus. */}
            <Confirm
              opener={isWithdrawn ? 'Restore' : 'Withdraw'}
              label={`${isWithdrawn ? 'Restore' : 'Withdraw'} ${title}`}
              title={`${isWithdrawn ? 'Restore' : 'Withdraw'} “${title}”?`}
              button={isWithdrawn ? 'Restore it' : 'Withdraw it'}
              fields={!isWithdrawn && <WithdrawalFields />}
              {...sending((values) => [isWithdrawn ? 'DELETE' : 'PUT', `${path}/withdrawal`, values])}
            >
              {isWithdrawn
                ? 'Learners get the lesson back, with their work and their grades. After its deadline, missing work counts as 0.'
                : 'Learners can no longer open or hand in this lesson. Their grades and work are kept, and you can restore it.'}
              {!isWithdrawn && !isAdded && ' Badges and certificates that require this lesson will still require it.'}
            </Confirm>
          </>
        )}
      </div>
      {hasDialog && <EditionsDialog lesson={lesson} onChange={onChange} onClose={() => setDialog(false)} />}
    </li>
  )
}
