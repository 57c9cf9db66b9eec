import { useState } from 'react'
import type { Edition, ListedLesson, Publication } from '../../../../contract/school-lessons.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Badge, Button } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useSchool } from '../../use-school.ts'
import { Loading, ReasonField } from '../../staff/controls.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { joinWithDots } from '../../staff/format-text.ts'
import { ChangePreview } from './ChangePreview.tsx'
import { Outcome } from './Outcome.tsx'

const nameOf = (edition: number): string => (edition === 0 ? 'the course’s edition' : `edition ${edition}`)

interface DialogProps {
  lesson: ListedLesson
  onChange(): void
  onClose(): void
}

/** [SC102] The editions of a lesson in one class. Any of them can become the current one again. */
export function EditionsDialog({ lesson, onChange, onClose }: DialogProps) {
  const { id: classId, path: ofClass, canEdit } = useClass()
  const school = useSchool()
  const path = `${ofClass}/lessons/${lesson.id}`
  const { data: editions, problem } = useResource<Edition[]>(`${path}/editions`)
  const [chosen, setChosen] = useState<number>()
  const [done, setDone] = useState<Publication>()
  const choice = { edition: chosen, basedOn: lesson.edition }
  const change = usePreview<Publication>(`${path}/edition`, chosen === undefined ? null : choice)
  const goBack = ({ reason }: Record<string, string>) =>
    school
      .request<Publication>('PUT', `${path}/edition`, { ...choice, reason })
      .then((publication) => (setChosen(undefined), setDone(publication)))
      .finally(onChange)
  const row = (edition: number, about: string, note = '') => (
    <li key={edition}>
      <div>
        <b>{edition === 0 ? 'The course’s edition' : `Edition ${edition}`}</b> {note}
        <p className={common.soft}>{about}</p>
      </div>
      {edition === lesson.edition ? (
        <Badge meaning="healthy">Current</Badge>
      ) : (
        canEdit && (
          <Button
            size="sm"
            aria-label={`Preview ${nameOf(edition)}`}
            aria-pressed={edition === chosen}
            onPress={() => (setDone(undefined), setChosen(edition))}
          >
            Preview
          </Button>
        )
      )}
    </li>
  )
  return (
    <Dialog title={`Editions of “${lesson.title}”`} size="md" isOpen onClose={onClose}>
      <div className={common.stack}>
        {editions === undefined ? (
          <Loading what="the editions" problem={problem} />
        ) : (
          <ol className={`${common.list} ${common.inset} ${common.scrolls}`} aria-label="Editions" tabIndex={0}>
            {editions.map(({ edition, by, at, note }) => row(edition, joinWithDots(by ?? false, timeText(at)), note))}
            {!lesson.isAdded && row(0, 'The default for the school’s classes')}
          </ol>
        )}
        {chosen !== undefined && (
          <>
            <ChangePreview {...change} />
            <Form key={chosen} button={`Use ${nameOf(chosen)}`} isPrimary onSubmit={goBack}>
              <ReasonField />
            </Form>
          </>
        )}
        {done && (
          <Outcome classId={classId} lesson={lesson.id} outdated={done.outdated}>
            The class has {nameOf(done.edition)} again.
          </Outcome>
        )}
      </div>
    </Dialog>
  )
}
