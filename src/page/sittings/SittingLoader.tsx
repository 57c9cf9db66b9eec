import { useCallback, useEffect, useState } from 'react'
import { CloudOff, Compass } from 'lucide-react'
import { useLocation } from 'wouter'
import type { Lesson } from '../../contract/lesson.ts'
import { useAppStores } from '../shared/hooks.tsx'
import type { LatestSitting, SittingApp } from './stores/open.ts'
import { LessonSkeleton } from '../workbench/LessonSkeleton.tsx'
import { Message } from '../shared/Message.tsx'
import { Opened } from '../workbench/Opened.tsx'
import { withClockCommands } from './clock-commands.ts'
import { Conditions } from './scoring/Conditions.tsx'
import { LastSitting, ReplaceDialog, StoredSitting } from './LastSitting.tsx'
import { useSchoolSlots } from '../shared/school-slots.ts'

const TODAY = 'The incident of the day'

/**
 * Opens the sitting of a lesson, or, without an `id`, today's incident. The conditions come first if there is none yet,
 * or if a new one is wanted.
 */
export function SittingLoader({ id, isNew = false }: { id?: string; isNew?: boolean }) {
  const { cards, loadLesson, latestSitting } = useAppStores<SittingApp>()
  const { ExamPage } = useSchoolSlots()
  const card = cards.find((one) => (id === undefined ? one.daily : one.id === id))
  const [found, setFound] = useState<{ lesson: Lesson; latest: LatestSitting | null } | Error | null>(null)
  useEffect(() => {
    if (card === undefined) return
    void loadLesson(card.id)
      .then(async (lesson) => ({ lesson, latest: await latestSitting(lesson, id === undefined) }))
      .then(setFound, setFound)
  }, [card, id, loadLesson, latestSitting])
  const title = id === undefined ? TODAY : (card?.title ?? '')
  const gone = <Gone id={id} />
  if (card === undefined || (found !== null && 'latest' in found && found.latest === null))
    return !ExamPage || id === undefined ? gone : <ExamPage id={id} lesson={null} isNew={isNew} gone={gone} />
  if (found === null) return <LessonSkeleton title={title} />
  if (found instanceof Error) return <NotLoaded id={id} error={found} again={() => location.reload()} />
  if (ExamPage && card.isExam) return <ExamPage id={card.id} lesson={found.lesson} isNew={isNew} gone={gone} />
  return <SittingPage key={String(isNew)} title={title} lesson={found.lesson} latest={found.latest!} isNew={isNew} />
}

function SittingPage({
  title,
  lesson,
  latest,
  isNew,
}: {
  title: string
  lesson: Lesson
  latest: LatestSitting
  isNew: boolean
}) {
  const [, navigate] = useLocation()
  const look = () => ({ status: latest.status(), finished: latest.finished() })
  const [{ status, finished }, setLast] = useState(look)
  /** The seed of a sitting that waits for the candidate's consent to replace the last one. */
  const [waiting, setWaiting] = useState<number | null>(null)
  const open = useCallback(() => latest.open().then(withClockCommands), [latest])
  const refresh = () => setLast(look())
  const begin = (seed: number) => {
    // A sitting that goes on is never replaced. Another tab may have begun one since this page was opened.
    // The incident of the day allows one attempt, so a finished one stays too.
    const last = latest.status()
    if (last !== 'begun' && (last !== 'over' || latest.day() === undefined)) latest.begin(seed)
    setWaiting(null)
    refresh()
    if (isNew) navigate(`/sitting/${lesson.id}`, { replace: true })
  }
  const askOrBegin = (seed: number) => {
    const now = look()
    const wouldLose = now.finished ? !now.finished.isSaved : now.status === 'outdated' && latest.day() === undefined
    if (!wouldLose) return begin(seed)
    setLast(now)
    setWaiting(seed)
  }
  if (waiting === null && (status === 'begun' || (status === 'over' && !isNew))) {
    const id = latest.day() === undefined ? lesson.id : undefined
    return (
      <Opened title={title} open={open} failed={(error, again) => <NotLoaded id={id} error={error} again={again} />} />
    )
  }
  return (
    <Conditions title={title} lesson={lesson} day={latest.day()} onBegin={askOrBegin}>
      <LastSitting latest={latest} isOutdated={status === 'outdated'} finished={finished} onChange={refresh} />
      {waiting !== null && (
        <ReplaceDialog
          finished={finished}
          onSaved={refresh}
          onClose={() => setWaiting(null)}
          onBegin={() => begin(waiting)}
        />
      )}
    </Conditions>
  )
}

function Gone({ id }: { id: string | undefined }) {
  return (
    <Message title={`${id === undefined ? TODAY : 'This sitting'} was not found`} icon={<Compass />}>
      <p>The address may be mistyped, or it may belong to another version of the course.</p>
      {id !== undefined && <StoredSitting id={id} />}
    </Message>
  )
}

function NotLoaded({ id, error, again }: { id: string | undefined; error: Error; again(): void }) {
  return (
    <Message title="The sitting could not be loaded" icon={<CloudOff />} onRetry={again}>
      <p>Check your connection to this site.</p>
      <p>{error.message}</p>
      {id !== undefined && <StoredSitting id={id} />}
    </Message>
  )
}
