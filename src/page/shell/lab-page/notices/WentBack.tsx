import { useState } from 'react'
import { useLessonStores, useRun, useUi, isLive, type AbandonedRun } from '../../../lab/index.ts'
import { clockText } from '../../../../views/reducers/index.ts'
import { useCommand } from '../../../workbench/commands/use-command.ts'
import { Button } from '../../../design/index.ts'
import { useAbandonedRun } from '../../../workbench/time/run-difference.ts'
import { Notice } from '../../../workbench/Notice.tsx'

/**
 * Shown after the learner has continued from an earlier moment: what has changed since, and a link to the run that was
 * left.
 */
export function WentBack() {
  const left = useAbandonedRun()
  const [dismissed, dismiss] = useState<AbandonedRun | null>(null)
  const { run, ui } = useLessonStores()
  const live = useRun(isLive)
  const isShown = useUi(({ source }) => source.kind === 'left')
  if (left === null || left.run === dismissed || !live) return null
  const { run: other, difference } = left
  const show = () => {
    if (difference === null) return
    ui.getState().backToNow()
    ui.getState().showPanel('events')
    ui.getState().select(difference.seq, difference.t)
  }
  return (
    <Notice
      title={`This run continues from ${clockText(other.leftFor)}.`}
      actions={
        <>
          {difference !== null && (
            <Button size="sm" onPress={show}>
              Show the difference
            </Button>
          )}
          {isShown ? (
            <Button size="sm" onPress={() => ui.getState().backToNow()}>
              Back to this run
            </Button>
          ) : (
            <Button size="sm" onPress={() => ui.getState().showLeft(other)}>
              View the other run
            </Button>
          )}
          <Button size="sm" onPress={() => run.getState().goTo({ log: other.events, t: other.now })}>
            Bring it back
          </Button>
          <Button size="sm" variant="quiet" onPress={() => dismiss(other)}>
            Dismiss
          </Button>
        </>
      }
    >
      {difference === null
        ? `The original run, up to ${clockText(other.now)}, is kept.`
        : `At ${clockText(difference.t)} it first differs from the original. ${difference.what}: ${difference.here} now, ${difference.there} originally.`}
      <EarlierFiles />
    </Notice>
  )
}

/** Lists services that run the code of the earlier moment, while the editor shows later edits. */
function EarlierFiles() {
  const earlier = useRun((state) => state.earlier)
  const command = useCommand()
  if (earlier.length === 0) return null
  return (
    <>
      {' '}
      The services still run the earlier version of {earlier.join(', ')}.{' '}
      <Button size="sm" variant="quiet" onPress={() => command('apply')}>
        Use my edits
      </Button>
    </>
  )
}
