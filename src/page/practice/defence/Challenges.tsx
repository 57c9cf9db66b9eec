import { useEffect, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import { isInOtherTab, type DefenceStore } from './stores/defence.ts'
import type { OpenDefence } from './stores/defences.ts'
import { Button } from '../../design/Button.tsx'
import review from '../review/Review.module.css'
import { Asked } from './Asked.tsx'
import styles from './Defence.module.css'
import { Revealed } from './Revealed.tsx'

/** Lets the lab draw and mark while the calling component is on the page. */
export function useDefence(store: DefenceStore) {
  useEffect(() => {
    store.getState().work()
    return store.getState().pause
  }, [store])
  return useStore(store)
}

/** The challenge in view of an unsupervised defence, at whatever stage it is. `children` stand below its mark. */
export function Challenges({ defence: { lab, store }, children }: { defence: OpenDefence; children?: ReactNode }) {
  const { at, challenges, answers, marks, prediction, draft, keeping, problems, ...actions } = useStore(store)
  const [challenge, answer, mark] = [challenges[at], answers[at], marks[at]]
  if (isInOtherTab(keeping)) return <OtherTab store={store} />
  return (
    <>
      {keeping === 'refused' && (
        <p role="alert" className={review.problem}>
          The browser’s storage for this site is full or blocked. If you reload or leave, you will lose your answers.
        </p>
      )}
      {challenge === undefined ? (
        <Waiting store={store} problem={problems.drawing} failure="The lab could not prepare a challenge.">
          The lab is changing your code, and running it to see what happens…
        </Waiting>
      ) : answer === undefined ? (
        <Asked
          key={at}
          lab={lab}
          question={challenge.question}
          prediction={prediction}
          draft={draft}
          onPredict={actions.predict}
          onDraft={actions.keepDraft}
          onAnswer={actions.answer}
        />
      ) : mark === undefined ? (
        <Waiting store={store} problem={problems.marking} failure="Your answer is saved, but could not be graded.">
          Grading your answer…
        </Waiting>
      ) : (
        <Revealed key={at} lab={lab} challenge={challenge} answer={answer} mark={mark}>
          {children}
        </Revealed>
      )}
    </>
  )
}

/** [DF31] Stands in place of a defence that this tab does not have. */
export function OtherTab({ store }: { store: DefenceStore }) {
  const { keeping, takeOver } = useStore(store)
  const isOutdated = keeping === 'outdated'
  return (
    <div role="alert" className={review.box}>
      <p>{isOutdated ? 'You finished this defence in another tab.' : 'This defence is open in another tab.'}</p>
      <p className={review.buttons}>
        <Button onPress={isOutdated ? () => location.reload() : takeOver}>
          {isOutdated ? 'Reload the page' : 'Continue here instead'}
        </Button>
      </p>
    </div>
  )
}

interface WaitingProps {
  store: DefenceStore
  problem: string
  /** Introduces the problem. */
  failure: string
  children: string
}

function Waiting({ store, problem, failure, children }: WaitingProps) {
  const { work, giveUp, answers, total } = useStore(store)
  // Leaving costs nothing before the first answer, but the daily review cannot go on without an end.
  const mayEnd = answers.length > 0 || total === 1
  if (problem === '')
    return (
      <div role="status" className={styles.waiting}>
        <progress aria-label={children} />
        {children}
      </div>
    )
  return (
    <div role="alert" className={review.box}>
      <p className={styles.sentence}>
        <b>{failure}</b> {problem}
      </p>
      <p className={review.buttons}>
        <Button onPress={work}>Try again</Button>
        {mayEnd && <Button onPress={giveUp}>End here, with no points for the rest</Button>}
      </p>
    </div>
  )
}
