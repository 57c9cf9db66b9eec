import { useState } from 'react'
import { Link } from 'wouter'
import type { LessonFolder, PublishedEdition } from '../../../contract/lesson-folder.ts'
import type { ClassLessons, Upload } from '../../../contract/school-lessons.ts'
import { SchoolError } from '../../shared/stores/school/client.ts'
import { Button } from '../../design/index.ts'
import { Form } from '../parts.tsx'
import { useResource } from '../use-resource.ts'
import { useAccount, useCurrentClass, useSchool } from '../use-school.ts'
import { Loading, Options, Select } from '../staff/controls.tsx'
import { Conflict } from './lessons/Conflict.tsx'
import { Publishing } from './lessons/Publishing.tsx'
import styles from '../staff/teach.module.css'
import { timeText } from '../staff/times.ts'

interface PublishProps {
  folder: LessonFolder
  /** The editions that the draft continues, the latest first. */
  published: readonly PublishedEdition[]
  /** The last upload that was made from the draft. */
  ownUpload: string | undefined
  onUploaded(id: string): void
  onPublished(published: PublishedEdition): void
}

/** [SC101] Takes a lesson from the editor to a class. */
export default function PublishLesson(props: PublishProps) {
  const [account, present] = [useAccount(), useCurrentClass()]
  const taught = account?.classes.filter(({ role, isArchived }) => role === 'instructor' && !isArchived) ?? []
  const [chosen, setChosen] = useState(props.published[0]?.classId ?? present?.id)
  const inClass = taught.find(({ id }) => id === chosen) ?? taught[0]
  if (account === null)
    return (
      <p>
        <Link href="/school">Sign in</Link> as an instructor to give this lesson to a class. Each account has its own
        drafts, so download the folder first, and open it again afterwards.
      </p>
    )
  if (inClass === undefined)
    return account.isOwner ? (
      <p>
        The school has no classes yet. <Link href="/school">Create one</Link>, and come back.
      </p>
    ) : (
      <p>Only the instructors of a class can publish its lessons. Download the folder, and send it to one of them.</p>
    )
  return (
    <div className={styles.stack}>
      {taught.length > 1 && (
        <Select label="Class" value={inClass.id} onChange={({ target }) => setChosen(target.value)}>
          <Options of={taught.map(({ id, name }) => [id, name])} />
        </Select>
      )}
      <ToClass key={inClass.id} {...props} classId={inClass.id} name={inClass.name} />
    </div>
  )
}

function ToClass(props: PublishProps & { classId: string; name: string }) {
  const { folder, published, ownUpload, onUploaded, onPublished, classId, name } = props
  const school = useSchool()
  const path = `/api/classes/${classId}`
  const { data: list, problem, reload } = useResource<ClassLessons>(`${path}/lessons`)
  const [upload, setUpload] = useState<Upload>()
  if (list === undefined) return <Loading what="the class’s lessons" problem={problem} />
  if (upload !== undefined)
    return (
      <Publishing
        classId={classId}
        upload={upload}
        // Another draft's upload has changes that this one lacks.
        onPublished={(edition) => upload.id === ownUpload && onPublished({ classId, lesson: folder.id, edition })}
        onDiscarded={() => (setUpload(undefined), reload())}
      />
    )
  const current = list.lessons.find(({ id }) => id === folder.id)
  const basedOn = published.find((one) => one.classId === classId && one.lesson === folder.id)?.edition ?? null
  const follow = (made: Upload): void => {
    onUploaded(made.id)
    setUpload(made)
  }
  const send = (base: number | null) =>
    school.request<Upload>('POST', `${path}/uploads`, { folder, basedOn: base }).then(follow, (error: unknown) => {
      if (!(error instanceof SchoolError) || error.status !== 409) throw error
      reload()
    })
  if (current !== undefined && current.edition !== basedOn)
    return <Conflict classId={classId} current={current} isNew={basedOn === null} onReplace={send} />
  const waiting = list.uploads.find(({ lesson }) => lesson === folder.id)
  return (
    <>
      <p>
        {current ? `This corrects “${current.title}” for ${name}.` : `This is a new lesson for ${name}.`} The school
        first tests the lesson, and shows how it affects grades. Learners see nothing until you confirm.
      </p>
      {waiting && (
        <p>
          {waiting.by ?? 'Somebody'} uploaded this lesson on {timeText(waiting.at)}, and it is not published yet.{' '}
          {waiting.id === ownUpload ? 'That upload lacks any later edits.' : 'That upload comes from another draft.'}{' '}
          <Button size="sm" onPress={() => setUpload(waiting)}>
            Continue with it
          </Button>
        </p>
      )}
      <Form button="Prove it in the school" isPrimary onSubmit={() => send(current ? basedOn : null)} />
    </>
  )
}
