import { Siren } from 'lucide-react'
import { useCallback, useState } from 'react'
import { Link } from 'wouter'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { nextTask } from '../shared/idle.ts'
import { useTitle } from '../shared/use-title.ts'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { CourseOverview } from '../course/CourseOverview.tsx'
import { groupByPart } from '../course/lesson-position.ts'
import { hasOwnRecord } from '../course/path-name.ts'
import { usePathName } from '../course/use-path-name.ts'
import { useWatchUnfinished } from '../course/use-unfinished.ts'
import { AfterFrames } from './AfterFrames.tsx'
import { isReadyForIncident } from './incident.ts'
import { useHasBegun } from './use-has-begun.ts'
import { useRefreshReview } from '../practice/daily/use-is-asked.ts'
import { useLoaded } from '../shared/use-loaded.ts'
import { Welcome } from './Welcome.tsx'
import { PuzzleInvitation } from './PuzzleInvitation.tsx'
import styles from './CourseIndex.module.css'

let list: typeof import('./CourseList.tsx') | null = null

/** [U18] The first screen does not wait for the lessons' summaries. */
async function loadList() {
  await nextTask()
  return (list = await import('./CourseList.tsx'))
}

let home: typeof import('./Home.tsx') | null = null

/** [U18] A first visit does without the top of the page that a returning learner gets. */
function useHome(isNeeded: boolean) {
  const [known] = useState(home)
  const { data, problem } = useLoaded(
    useCallback(async () => (isNeeded ? (home = await import('./Home.tsx')) : null), [isNeeded]),
  )
  return { Home: (data ?? known)?.Home, hasFailed: problem !== '' }
}

export function CourseIndex() {
  useTitle('')
  const parts = groupByPart(useAppStores().cards)
  useWatchUnfinished(useRefreshReview())
  const hasBegun = useHasBegun()
  const { Home, hasFailed } = useHome(hasBegun !== false)
  const name = usePathName()
  // While the site loads, the page appears piece by piece, from the top. Later it appears at once.
  const [known] = useState(list)
  const isGradual = known === null
  const { data: below = known, problem } = useLoaded(loadList)
  return (
    <div className={styles.page}>
      <CourseHeader />
      {hasBegun !== null && (!hasBegun || Home || hasFailed) && (
        <>
          <main className={styles.main} data-lazy={isGradual || undefined}>
            {hasBegun && Home ? <Home /> : <Welcome />}
            {hasBegun && hasFailed && (
              <p className={styles.none}>Your progress could not be shown. Reload the page to try again.</p>
            )}
            <PuzzleInvitation />
            <Today />
            <AfterFrames count={isGradual ? 1 : 0}>
              {parts.length > 1 && !hasOwnRecord(name) && <CourseOverview parts={parts} />}
              {below && <below.CourseList hasBegun={hasBegun} isGradual={isGradual} />}
              {problem !== '' && (
                <p className={styles.none}>
                  The list of lessons could not be downloaded. Reload the page to try again.
                </p>
              )}
            </AfterFrames>
          </main>
          {below && <below.Footer isGradual={isGradual} />}
        </>
      )}
    </div>
  )
}

function Today() {
  const { cards } = useAppStores()
  if (!useProgress(({ byLesson }) => isReadyForIncident(cards, byLesson))) return null
  return (
    <section className={styles.today} aria-labelledby="today">
      <Siren aria-hidden="true" />
      <h2 id="today">The incident of the day</h2>
      <p>Go on call: find the fault and deploy a fix, in your own project if you have one.</p>
      <Link href="/today">Go to today’s incident</Link>
    </section>
  )
}
