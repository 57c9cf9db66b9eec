import { CloudOff } from 'lucide-react'
import { useCallback } from 'react'
import { Link } from 'wouter'
import { LATEST_RUN, type Replay } from '../../../contract/school-teach.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { useChecks } from '../../lab/index.ts'
import { findMatchingFailure, openReplay } from '../stores/open-replay.ts'
import { LessonSkeleton } from '../../workbench/LessonSkeleton.tsx'
import { Message } from '../../shared/Message.tsx'
import { Opened } from '../../workbench/Opened.tsx'
import { awaitClassLesson } from '../use-class-lessons.ts'
import { useResource } from '../use-resource.ts'
import { useSchool } from '../use-school.ts'
import { classAddress, lessonPath } from '../staff/addresses.ts'
import { timeText } from '../staff/times.ts'
import { useView } from '../staff/view.ts'
import type { LessonApp } from '../../lesson/stores/ports.ts'

const TITLE = 'A learner’s work'

/** [SC24] A learner's code in the lesson's own page, at the moment at which it fails. */
export function ReplayPage({ classId, user, lesson, work }: Record<'classId' | 'user' | 'lesson' | 'work', string>) {
  const { data: replay, problem } = useResource<Replay>(`${lessonPath(classId, user, lesson)}/${work}`)
  if (replay !== undefined) return <Replayed classId={classId} lesson={lesson} replay={replay} />
  return problem === '' ? <LessonSkeleton title={TITLE} /> : <Failed classId={classId} problem={problem} />
}

function Back({ classId }: { classId: string }) {
  const [tab] = useView(classId, 'tab')
  return <Link href={classAddress(classId, tab)}>Back to the class</Link>
}

const Failed = ({ classId, problem }: { classId: string; problem: string }) => (
  <Message title="This work cannot be opened" icon={<CloudOff />} other={<Back classId={classId} />}>
    <p>{problem}</p>
  </Message>
)

function Replayed({ classId, lesson, replay }: { classId: string; lesson: string; replay: Replay }) {
  const app = useAppStores<LessonApp>()
  const school = useSchool()
  const open = useCallback(async () => {
    await awaitClassLesson(school, lesson)
    return openReplay(app, lesson, replay)
  }, [app, school, lesson, replay])
  return (
    <Opened title={TITLE} open={open} failed={({ message }) => <Failed classId={classId} problem={message} />}>
      {(Page) => <Page aboutShared={<About classId={classId} replay={replay} />} />}
    </Opened>
  )
}

function About({ classId, replay }: { classId: string; replay: Replay }) {
  const { status, results } = useChecks((state) => state)
  const [failure, [recorded]] = [findMatchingFailure(results, replay), replay.failed]
  const outcome = (): string => {
    if (status === 'running') return 'The checks are running in your browser.'
    if (status !== 'done') return 'The checks could not run. The Checks panel says why.'
    if (failure) return `This work fails “${failure.title}”: ${failure.message}`
    return recorded
      ? `This work passes here, but had failed “${recorded.title}”: ${recorded.message}`
      : 'This work passes all checks.'
  }
  return (
    <>
      <strong>
        <bdi>{replay.learner}</bdi> {replay.id === LATEST_RUN ? 'checked this' : 'handed this in'} on{' '}
        {timeText(replay.at)}.
      </strong>{' '}
      <Back classId={classId} />
      <br />
      {outcome()}
    </>
  )
}
