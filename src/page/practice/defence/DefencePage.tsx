import { ArrowRight } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { isInOtherTab } from './stores/defence.ts'
import type { OpenDefence, DefenceApp } from './stores/defences.ts'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import { useTitle } from '../../shared/use-title.ts'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import { Button } from '../../design/Button.tsx'
import { classes } from '../../design/classes.ts'
import { NotFound } from '../../shared/NotFound.tsx'
import { LessonLink } from '../review/LessonLink.tsx'
import { Loaded } from '../review/Loaded.tsx'
import review from '../review/Review.module.css'
import { Challenges, OtherTab, useDefence } from './Challenges.tsx'
import styles from './DefencePage.module.css'
import { Ending } from './Ending.tsx'
import { Introduction } from './Introduction.tsx'
import { Onward } from './Onward.tsx'
import { TooShort } from './TooShort.tsx'

/** [DF10] A short, unsupervised defence of the files with which the learner has passed a lesson. */
export default function DefencePage({ id }: { id: string }) {
  const isKnown = useAppStores().cards.some((card) => card.id === id && !card.isSitting)
  return isKnown ? <OfLesson key={id} id={id} /> : <NotFound what="This lesson" />
}

function OfLesson({ id }: { id: string }) {
  useTitle('Defend your code')
  const { defences } = useAppStores<DefenceApp>()
  const isLoaded = useProgress((progress) => progress.loaded)
  const [round, setRound] = useState(0)
  const load = useCallback(async () => ({ defence: await (await defences!()).open(id) }), [defences, id])
  useEffect(
    () => () =>
      void defences!().then(
        ({ release }) => release(),
        () => {},
      ),
    [defences],
  )
  return (
    <>
      <CourseHeader />
      <main className={classes('page-column', review.main, styles.main)}>
        <div className={styles.title}>
          <h1>Defend your code</h1>
          <LessonLink id={id} />
        </div>
        {isLoaded && (
          <Loaded key={round} load={load}>
            {({ defence }) =>
              defence ? <Defending defence={defence} onAgain={() => setRound(round + 1)} /> : <NoCode id={id} />
            }
          </Loaded>
        )}
      </main>
    </>
  )
}

function NoCode({ id }: { id: string }) {
  const { aid, work } = useProgress(({ byLesson }) => byLesson[id]) ?? {}
  return (
    <div className={styles.narrow}>
      <p className={review.text}>
        {aid === 'solution' ? (
          <>
            A defence examines code that you wrote, and you passed this lesson with the model solution. Open{' '}
            <LessonLink id={id} />, and start over without it.
          </>
        ) : work ? (
          'You passed this lesson without changing any Python, so there is no code to defend.'
        ) : (
          <>
            A defence uses the files that passed the checks, and this browser has no such files. Open{' '}
            <LessonLink id={id} />, and check your work.
          </>
        )}
      </p>
    </div>
  )
}

function Defending({ defence, onAgain }: { defence: OpenDefence; onAgain(): void }) {
  const { at, total, marks, keeping, goOn } = useDefence(defence.store)
  const { id } = defence.lab.lesson
  useEffect(() => void scrollTo({ top: 0 }), [at, marks.length])
  if (isInOtherTab(keeping)) return <OtherTab store={defence.store} />
  if (total === 0)
    return (
      <div className={styles.narrow}>
        <TooShort lessonId={id} isOutdated={defence.isOutdated} />
        <Onward id={id} />
      </div>
    )
  if (at < 0) return <Introduction id={id} total={total} onBegin={goOn} />
  if (at >= total) return <Ending defence={defence} onAgain={onAgain} />
  return (
    <>
      <p className={styles.place}>
        Challenge {at + 1} of {total}
      </p>
      <Challenges defence={defence}>
        <Button variant="primary" onPress={goOn}>
          {at + 1 < total ? 'Next challenge' : 'See your score'}
          <ArrowRight aria-hidden="true" />
        </Button>
      </Challenges>
    </>
  )
}
