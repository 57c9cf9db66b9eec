import { GitFork } from 'lucide-react'
import { Suspense, useState, type ReactNode } from 'react'
import { useLocation } from 'wouter'
import { useStore } from 'zustand/react'
import type { RunLink } from '../../../contract/link.ts'
import { FOLDER_LINK_ID } from '../../shared/stores/reserved-lesson-ids.ts'
import { useLesson, useRun, type ReplayStatus, type SharedRunView } from '../../lab/index.ts'
import { clockText } from '../../../views/reducers/index.ts'
import { withSeconds } from '../../../views/reducers/units.ts'
import { useCommand } from '../commands/use-command.ts'
import { Button, classes, Mark, toast, type Meaning } from '../../design/index.ts'
import { replayStatusText } from './replay-text.ts'
import { lazyDialog } from '../../design/lazy.tsx'
import styles from './Share.module.css'

const TakeOverDialog = lazyDialog(() => import('./TakeOverDialog.tsx'))

interface Props {
  shared: SharedRunView
  about?: ReactNode
  actions?: ReactNode
}

/**
 * The banner of a lesson that was opened from a link: it says that this is somebody else's run and whether the replay
 * was the same, and offers the next steps.
 */
export default function SharedBanner({ shared, about, actions }: Props) {
  const state = useStore(shared.store)
  const { id } = useLesson()
  const isOfFolder = id === FOLDER_LINK_ID
  // As while the page asks whether to install the project's packages.
  const isWaiting = useRun((run) => run.runId === '')
  const command = useCommand()
  const [, navigate] = useLocation()
  const [asked, setAsked] = useState<number | null>(null)
  const mine = () => navigate(`/lesson/${id}`)
  const takeOver = async () => {
    setAsked(null)
    const problem = await shared.takeOver()
    if (problem !== '') return toast(`The files could not be copied. ${problem}`, 'failed')
    // If the learner's own work was replaced, the lesson offers to undo that.
    if (asked === null) toast('The files are in your project now.')
    mine()
  }
  const ask = async () => {
    const own = await shared.ownEdits()
    if (own === 0) void takeOver()
    else setAsked(own)
  }
  const { failure } = state.link
  const meaning = meaningOf(state.arrival)
  return (
    <section className={classes(styles.banner, meaning === 'degraded' && styles.degraded)} aria-label="Shared run">
      {meaning !== null && !(failure && meaning === 'healthy') && <Mark meaning={meaning} size={10} />}
      <div className={styles.words} role="status">
        {about ?? (
          <>
            <strong>You are looking at {subjectOf(state.link)}.</strong>{' '}
            {isWaiting ? 'It has not started yet.' : replayStatusText(state, clockText)}{' '}
            <span className={styles.soft}>
              {isOfFolder ? 'Fork it to keep a copy that you can edit.' : 'Your own work on this lesson is unchanged.'}
            </span>
          </>
        )}
        {failure && (
          // A stranger may have written this, so the page does not present it as its own words.
          <p className={styles.failure}>
            <Mark meaning="failed" size={10} /> What broke, according to the link: “
            <strong>{withSeconds(failure.title).replace(/\.?$/, '.')}</strong> {failure.story}”
          </p>
        )}
      </div>
      <div className={styles.actions}>
        {actions ??
          (isOfFolder ? (
            <>
              <Button size="sm" variant="primary" icon={<GitFork />} onPress={() => command('copy-to-playground')}>
                Fork
              </Button>
              <Button size="sm" variant="quiet" onPress={() => command('download')}>
                Download the project
              </Button>
            </>
          ) : (
            <>
              <Button size="sm" onPress={() => void ask()}>
                Copy these files to my project
              </Button>
              <Button size="sm" variant="quiet" onPress={mine}>
                Back to my own work
              </Button>
            </>
          ))}
      </div>
      {asked !== null && (
        <Suspense>
          <TakeOverDialog own={asked} onClose={() => setAsked(null)} onTakeOver={() => void takeOver()} />
        </Suspense>
      )}
    </section>
  )
}

const subjectOf = ({ figure, project }: RunLink): string =>
  figure ? 'the run of a figure' : `a shared ${project === undefined ? 'run' : 'project'}`

function meaningOf({ kind }: ReplayStatus): Meaning | null {
  if (kind === 'same') return 'healthy'
  return kind === 'playing' || kind === 'end' || kind === 'no-run' ? null : 'degraded'
}
