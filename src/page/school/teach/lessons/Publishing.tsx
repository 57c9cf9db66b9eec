import { useState } from 'react'
import { Link } from 'wouter'
import type { ClassLessons, Publication, Upload } from '../../../../contract/school-lessons.ts'
import { SchoolError } from '../../../shared/stores/school/client.ts'
import { Button } from '../../../design/index.ts'
import { Field, Form, Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useAction, useSchool } from '../../use-school.ts'
import { classAddress } from '../../staff/addresses.ts'
import { Loading, Stale } from '../../staff/controls.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'
import { fromField, TIME_FIELD, timeText } from '../../staff/times.ts'
import { ChangePreview } from './ChangePreview.tsx'
import { Conflict } from './Conflict.tsx'
import { Outcome } from './Outcome.tsx'
import { PlaceField, parsePlaceField } from './PlaceField.tsx'
import { Proof } from './Proof.tsx'

const POLL_MS = 1000

/** `opens`: the date that a new lesson was given. */
type Published = Publication & { opens: number | null }

export const isUnproven = ({ state }: Upload): boolean => state === 'waiting' || state === 'proving'

interface PublishingProps {
  classId: string
  upload: Upload
  onPublished(edition: number): void
  onDiscarded(): void
}

/** [SC101] [SC102] Follows an upload through its proof and its preview to the regrade. */
export function Publishing({ classId, upload: first, onPublished, onDiscarded }: PublishingProps) {
  const school = useSchool()
  const path = `/api/classes/${classId}/uploads/${first.id}`
  const { data: upload = first, problem } = useResource<Upload>(path, (known = first) => isUnproven(known) && POLL_MS)
  const [done, setDone] = useState<Published>()
  const discarding = useAction()
  if (done !== undefined) {
    const open = () => {
      school.chooseClass(classId)
      school.restartAt(`/lesson/${upload.lesson}`)
    }
    return (
      <>
        <Outcome classId={classId} lesson={upload.lesson} outdated={done.outdated}>
          Edition {done.edition} is published, and{' '}
          {done.opens === null ? 'the class has it now' : `opens on ${timeText(done.opens)}`}.
        </Outcome>
        <div className={common.row}>
          <Button onPress={open}>Open the lesson</Button>
          <Link className={common.aside} href={classAddress(classId, 'dates')}>
            Set its dates
          </Link>
        </div>
      </>
    )
  }
  const published = (publication: Published) => {
    setDone(publication)
    onPublished(publication.edition)
  }
  return (
    <>
      <Stale problem={problem} />
      <Proof upload={upload} />
      {upload.state === 'proved' && <Confirmation classId={classId} upload={upload} onPublished={published} />}
      <div className={common.row}>
        <Button size="sm" onPress={() => discarding.run(() => school.request('DELETE', path).then(onDiscarded))}>
          Discard the upload
        </Button>
        <Problem text={discarding.problem} />
      </div>
    </>
  )
}

function Confirmation(props: { classId: string; upload: Upload; onPublished(publication: Published): void }) {
  const { classId, upload, onPublished } = props
  const school = useSchool()
  const path = `/api/classes/${classId}/uploads/${upload.id}`
  const list = useResource<ClassLessons>(`/api/classes/${classId}/lessons`)
  const [basedOn, setBasedOn] = useState(upload.basedOn)
  const change = usePreview<Publication>(`${path}/publication`, { basedOn }, 'POST')
  if (list.data === undefined) return <Loading what="what changes" problem={list.problem} />
  const current = list.data.lessons.find(({ id }) => id === upload.lesson)
  if (current !== undefined && current.edition !== basedOn)
    return (
      <Conflict
        classId={classId}
        current={current}
        isNew={basedOn === null}
        onReplace={async (edition) => setBasedOn(edition)}
      />
    )
  const publish = (values: Record<string, string>) =>
    school
      .request<Publication>('POST', `${path}/publication`, {
        basedOn,
        note: values['note'],
        place: parsePlaceField(values),
        opens: fromField(values['opens']),
      })
      .then(
        (done) => onPublished({ ...done, opens: fromField(values['opens']) }),
        (error: unknown) => {
          if (error instanceof SchoolError && error.status === 409) list.reload()
          throw error
        },
      )
  return (
    <>
      <ChangePreview {...change} />
      {current === undefined && (
        <p>The lesson opens at once unless you set a date here. It has no deadline until you set one under Dates.</p>
      )}
      <Form button="Publish to the class" isPrimary onSubmit={publish}>
        {current === undefined && (
          <>
            <PlaceField list={list.data} />
            <Field label="Opens (if empty, at once)" name="opens" {...TIME_FIELD} />
          </>
        )}
        <Field label="Note, for the history" name="note" maxLength={500} autoComplete="off" />
      </Form>
    </>
  )
}
