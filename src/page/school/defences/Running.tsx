import { useEffect, useState } from 'react'
import { answerSchema, type Answer } from '../../../contract/defence.ts'
import type { DefenceSitting, PresentChallenge } from '../../../contract/school-defences.ts'
import { minutesText } from '../../../course/sitting/action-text.ts'
import { MS, SECOND } from '../../../lib/time.ts'
import type { DefenceLab } from '../../practice/defence/stores/lab.ts'
import { tryWebStorage } from '../../shared/stores/storage/storage.ts'
import { Asked } from '../../practice/defence/Asked.tsx'
import { useSchool } from '../use-school.ts'
import styles from './defences.module.css'
import { LabLoading } from './LabLoading.tsx'
import { useDefenceLab } from './use-defence-lab.ts'

interface Props {
  lesson: string
  /** Where the school has the sitting. */
  path: string
  sitting: DefenceSitting
  present: PresentChallenge
  reload(this: void): void
}

/** [DF24] The challenge that the school is asking, under its clock. */
export function Running({ lesson, path, sitting, present, reload }: Props) {
  const loaded = useDefenceLab(lesson, path)
  return (
    <div className={styles.challenge}>
      <div className={styles.bar}>
        <b>
          Challenge {present.number + 1} of {sitting.size}
        </b>
        <Clock sitting={sitting} onTimeUp={reload} />
      </div>
      {loaded.data ? (
        <Challenge key={present.number} lab={loaded.data} {...{ path, present, reload }} />
      ) : (
        <LabLoading {...loaded} />
      )}
    </div>
  )
}

/** [DF25] Counts down from what the school last said, so this computer's date does not matter. */
function Clock({ sitting, onTimeUp }: { sitting: DefenceSitting; onTimeUp(this: void): void }) {
  const [left, setLeft] = useState(sitting.left)
  useEffect(() => {
    const heard = performance.now()
    const timer = setInterval(() => setLeft(Math.max(0, sitting.left - (performance.now() - heard) * MS)), 250)
    return () => clearInterval(timer)
  }, [sitting])
  const isUp = left === 0
  useEffect(() => void (isUp && onTimeUp()), [isUp, onTimeUp])
  return (
    <p>
      <span role="status" className={styles.urgent}>
        {isUp ? 'The time is up. ' : left < 120 * SECOND && 'Less than two minutes are left. '}
      </span>
      <time role="timer" aria-label="Time left">
        {minutesText(Math.ceil(left / SECOND) * SECOND)}
      </time>
    </p>
  )
}

const DRAFT_KEY = 'faultline:defence-draft'

function readDraft(place: string): Answer | undefined {
  const kept = tryWebStorage(() => JSON.parse(sessionStorage.getItem(DRAFT_KEY) ?? '{}') as Record<string, unknown>)
  return answerSchema.safeParse(kept?.[place]).data as Answer | undefined
}

function Challenge({ lab, path, present, reload }: Pick<Props, 'path' | 'present' | 'reload'> & { lab: DefenceLab }) {
  const school = useSchool()
  const place = `${path}/answers/${present.number}`
  const [draft] = useState(() => readDraft(place))
  const [{ offers }] = useState(present.question)
  // The sandbox starts while the candidate reads. A later run reports any failure.
  useEffect(() => void lab.openBench(offers).catch(() => {}), [lab, offers])
  // A refusal may mean that the sitting has ended or moved.
  const send = (address: string, body: object) => school.request<void>('PUT', address, body).finally(reload)
  return (
    <Asked
      lab={lab}
      question={present.question}
      prediction={present.prediction ?? undefined}
      draft={draft}
      onDraft={(next) => tryWebStorage(() => sessionStorage.setItem(DRAFT_KEY, JSON.stringify({ [place]: next })))}
      onPredict={(prediction) => send(`${path}/predictions/${present.number}`, { prediction })}
      onAnswer={(answer) => send(place, answer)}
    />
  )
}
