import { useState } from 'react'
import type { Edition, LessonChange, ListedLesson, Publication } from '../../../../../contract/school-lessons.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Badge, Button } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useSchool } from '../../use-school.ts'
import { Loading, ReasonField } from '../controls.tsx'
import common from '../teach.module.css'
import { timeText } from '../times.ts'
import { useClass } from '../use-class.ts'
import { joinWithDots } from '../format-text.ts'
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
  const goBack = ({ reason }: Record<string, string>) =>
    school
      .request<Publication>('PUT', `${path}/edition`, { edition: chosen, basedOn: lesson.edition, reason })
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
            {!lesson.isAdded && row(0, 'As the school’s other classes have it')}
          </ol>
        )}
        {chosen !== undefined && <GoingBack key={chosen} path={path} edition={chosen} onSubmit={goBack} />}
        {done && (
          <Outcome classId={classId} lesson={lesson.id} outdated={done.outdated}>
            The class has {nameOf(done.edition)} again.
          </Outcome>
        )}
      </div>
    </Dialog>
  )
}

function GoingBack(props: { path: string; edition: number; onSubmit(values: Record<string, string>): Promise<void> }) {
  const { path, edition, onSubmit } = props
  const { data: change, problem } = useResource<LessonChange>(`${path}/editions/${edition}/change`)
  if (change === undefined) return <Loading what="what changes" problem={problem} />
  return (
    <>
      <ChangePreview change={change} />
      <Form button={`Use ${nameOf(edition)}`} isPrimary onSubmit={onSubmit}>
        <ReasonField />
      </Form>
    </>
  )
}
