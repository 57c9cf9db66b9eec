import { PenLine } from 'lucide-react'
import { useState } from 'react'
import { useLocation } from 'wouter'
import type { ClassLessons, ListedLesson, Upload } from '../../../../contract/school-lessons.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Badge, Button } from '../../../design/index.ts'
import { useResource } from '../../use-resource.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Card, Loading, Stale } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { timeText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { joinWithDots } from '../../staff/format-text.ts'
import { LessonRow } from './LessonRow.tsx'
import { isUnproven, Publishing } from './Publishing.tsx'

const POLL_MS = 3000

const STATES = {
  waiting: <Badge>Waiting</Badge>,
  proving: <Badge>Being proved</Badge>,
  failed: <Badge meaning="failed">Not proved</Badge>,
  proved: <Badge meaning="healthy">Proved</Badge>,
}

/** [SC100] The lessons of a class, in its order. */
export function Lessons() {
  const { id: classId, path, canEdit, reload: reloadClass } = useClass()
  const loaded = useResource<ClassLessons>(`${path}/lessons`, (known) =>
    known?.uploads.some(isUnproven) ? POLL_MS : false,
  )
  const { data: list, problem } = loaded
  const [, goTo] = useLocation()
  const [shown, setShown] = useState<Upload>()
  if (list === undefined) return <Loading what="the lessons" problem={problem} />
  const reload = () => {
    loaded.reload()
    reloadClass()
  }
  const close = () => {
    closeDialog(() => setShown(undefined))
    reload()
  }
  const titleOf = ({ lesson }: Upload): string => list.lessons.find(({ id }) => id === lesson)?.title ?? lesson
  const inPart = (id: string): ListedLesson[] => list.lessons.filter(({ part }) => part.id === id)
  return (
    <>
      <Stale problem={problem} />
      {canEdit && (
        <div className={common.row}>
          <Button variant="primary" icon={<PenLine aria-hidden="true" />} onPress={() => goTo('/write')}>
            Write a lesson
          </Button>
          <p className={common.aside}>Changes here apply only to this class, and take effect immediately.</p>
        </div>
      )}
      {list.uploads.length > 0 && (
        <Card title="Not published yet">
          <ul className={common.list}>
            {list.uploads.map((upload) => (
              <li key={upload.id}>
                <div>
                  <b>{titleOf(upload)}</b> {STATES[upload.state]}
                  <p className={common.soft}>{joinWithDots(upload.by ?? false, timeText(upload.at))}</p>
                </div>
                <Button size="sm" aria-label={`Open the upload of ${titleOf(upload)}`} onPress={() => setShown(upload)}>
                  Open
                </Button>
              </li>
            ))}
          </ul>
        </Card>
      )}
      {list.parts.map(({ id, title }) => (
        <Card key={id} title={title}>
          <ol className={common.list}>
            {inPart(id).map((lesson) => (
              <LessonRow key={lesson.id} lesson={lesson} list={list} onChange={reload} />
            ))}
          </ol>
        </Card>
      ))}
      {shown && (
        <Dialog title={titleOf(shown)} size="md" isOpen onClose={close}>
          <div className={common.stack}>
            <Publishing classId={classId} upload={shown} onPublished={reload} onDiscarded={close} />
          </div>
        </Dialog>
      )}
    </>
  )
}
