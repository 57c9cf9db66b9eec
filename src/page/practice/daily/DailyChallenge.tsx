import { useCallback, useEffect, useEffectEvent } from 'react'
import { isInOtherTab } from '../defence/stores/defence.ts'
import type { OpenDefence, DefenceApp } from '../defence/stores/defences.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import type { Item } from '../review/stores/history.ts'
import { LessonLink } from '../review/LessonLink.tsx'
import { Loaded } from '../review/Loaded.tsx'
import review from '../review/Review.module.css'
import { Challenges, useDefence } from '../defence/Challenges.tsx'
import { TooShort } from '../defence/TooShort.tsx'

interface Props {
  item: Item
  /** The result is already recorded. */
  onEnd(): void
}

/** [DF17] The daily review's challenge on the learner's own code. */
export default function DailyChallenge({ item, onEnd }: Props) {
  const { defences } = useAppStores<DefenceApp>()
  // The review has planned this item because there is such code.
  const load = useCallback(async () => (await (await defences!()).openDaily(item))!, [defences, item])
  return <Loaded load={load}>{(defence) => <Defending defence={defence} item={item} onEnd={onEnd} />}</Loaded>
}

function Defending({ defence, item: { lessonId }, onEnd }: Props & { defence: OpenDefence }) {
  const { at, total, ended, keeping, goOn } = useDefence(defence.store)
  const end = useEffectEvent(onEnd)
  useEffect(() => {
    if (at < 0 && !isInOtherTab(keeping)) goOn()
    if (ended !== undefined) end()
  }, [at, ended, keeping, goOn])
  if (total === 0) return <TooShort lessonId={lessonId} isOutdated={defence.isOutdated} />
  return (
    <>
      <p className={review.soft}>
        A challenge on the code that you wrote for <LessonLink id={lessonId} />.
      </p>
      {at < total && <Challenges defence={defence} />}
    </>
  )
}
