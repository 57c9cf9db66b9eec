import { Suspense } from 'react'
import { useProgress } from '../shared/hooks.tsx'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useNextLesson } from '../course/use-path.ts'
import { useUnfinished } from '../course/use-unfinished.ts'
import { lazyPart } from '../design/lazy.tsx'

const UnfinishedList = lazyPart(() => import('./UnfinishedList.tsx'))

/** [U114] The learner's unfinished work. `besidesNext`: the page already shows the lesson that Continue opens. */
export function Unfinished({ besidesNext }: { besidesNext: boolean }) {
  const { lessons, sittings, practice } = useUnfinished((state) => state)
  const byLesson = useProgress((progress) => progress.byLesson)
  const next = useNextLesson()
  const others = lessons.filter((id) => !isComplete(byLesson[id]) && !(besidesNext && id === next?.id))
  if (others.length + sittings.length + practice.length === 0) return null
  return (
    <Suspense>
      <UnfinishedList lessons={others} sittings={sittings} practice={practice} />
    </Suspense>
  )
}
