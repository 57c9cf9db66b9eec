import { Bug, Crosshair, FilePlus2, RotateCw } from 'lucide-react'
import { Fragment } from 'react'
import { Link } from 'wouter'
import type { Finding } from '../../../contract/swarm.ts'
import { countText, withSeconds } from '../../../views/reducers/units.ts'
import type { BreaksStore, ProjectFailure } from './stores/state.ts'
import { canEdit, useWorkspace } from '../../lab/index.ts'
import { Button, Mark } from '../../design/index.ts'
import { PlaceLink, TextWithLinks } from '../../panels/parts/TextWithLinks.tsx'
import { CheckTrialStatus } from './CheckTrialStatus.tsx'
import styles from './Breaks.module.css'

/** What usually lies behind each kind of failure, if a fault has caused it. */
const ADVICE: Partial<Record<Finding['rule'], string>> = {
  unhandled: 'Status 500 means that an exception went unhandled. Catch it, then retry or respond with 503.',
  ended: 'Handle the error shown in the service’s log, or give the service a restart policy.',
  down: 'The service’s log shows what it is waiting for.',
  unanswered: 'Look for a call without a timeout.',
  recovery: 'Look for a broken connection that is never replaced.',
}
const RETRIED: Record<NonNullable<ProjectFailure['retried']>, string> = {
  trying: 'Repeating the run with your current code…',
  gone: 'Fixed: the same faults no longer cause this failure.',
  changed: 'This failure is gone, but the same run now fails in another way.',
  still: 'The run still fails.',
}

/** One failure. `isStale`: the files have changed since it was found. */
export function FoundItem({
  found,
  isStale,
  breaks,
}: {
  found: ProjectFailure
  isStale: boolean
  breaks: BreaksStore
}) {
  const { finding, count, isShortest, saving } = found
  // The result of a retry says nothing about later edits.
  const retried = isStale && found.retried !== 'trying' ? null : found.retried
  const { cause, title, story, rule, drawn, code, crash, exception, lesson, check } = finding
  const lines = crash?.lines ?? (code ? [code] : [])
  const advice = finding.advice ?? (drawn.length > 0 ? ADVICE[rule] : undefined)
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const { open, retry, debug, saveCheck, toExercise } = breaks.getState()
  const isGone = retried === 'gone' || retried === 'changed'
  return (
    <div role="listitem" className={styles.found} data-gone={isGone}>
      <h3>
        <TextWithLinks origin={found.run} text={withSeconds(title)} />
      </h3>
      <p>{story}</p>
      {!isGone && crash && <p>{crash.text}</p>}
      {!isGone && (lines.length > 0 || exception) && (
        <div className={styles.evidence}>
          {lines.map(({ file, line, text }) => (
            <Fragment key={`${file}:${line}`}>
              <PlaceLink origin={found.run} place={{ path: file, line }}>{`${file}:${line}`}</PlaceLink>
              <samp>{text}</samp>
            </Fragment>
          ))}
          {exception && <samp className={styles.exception}>{exception}</samp>}
        </div>
      )}
      {!isGone && advice && (
        <p className={styles.soft}>
          {advice}
          {lesson && (
            <>
              {' Lesson: '}
              <Link href={`/lesson/${lesson.id}`}>{lesson.title}</Link>
            </>
          )}
        </p>
      )}
      <p role="status" className={retried === null ? 'visually-hidden' : styles.verdict}>
        {retried !== null && retried !== 'trying' && (
          <Mark meaning={retried === 'gone' ? 'healthy' : 'failed'} size={10} />
        )}
        {retried !== null && RETRIED[retried]}
      </p>
      <div className={styles.actions}>
        <Button
          size="sm"
          variant={isStale && retried === null ? 'primary' : 'secondary'}
          icon={isStale ? <RotateCw aria-hidden /> : <Crosshair aria-hidden />}
          aria-description={title}
          onPress={() => void (isStale ? retry(cause) : open(cause))}
        >
          {isStale ? 'Try it again' : 'Open the run'}
        </Button>
        {!isStale && !isGone && (
          <Button size="sm" icon={<Bug aria-hidden />} aria-description={title} onPress={() => void debug(cause)}>
            Debug it
          </Button>
        )}
        {toExercise && !isStale && !isGone && (
          <Button
            size="sm"
            aria-description={title}
            isDisabled={!isEditable || saving === 'trying'}
            onPress={() => void toExercise(finding)}
          >
            Make it an exercise
          </Button>
        )}
        {check && !toExercise && (
          <Button
            size="sm"
            icon={<FilePlus2 aria-hidden />}
            aria-description={title}
            isDisabled={!isEditable || saving === 'trying'}
            onPress={() => void saveCheck(cause)}
          >
            Save as a check
          </Button>
        )}
        {drawn.length > 0 && finding.trial.rest === undefined && (
          <span className={styles.soft}>
            Seen in {countText(count, 'run')}
            {!isShortest && ', not yet reduced to the fewest steps'}
          </span>
        )}
      </div>
      <CheckTrialStatus trial={saving} />
    </div>
  )
}
