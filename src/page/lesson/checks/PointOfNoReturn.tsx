import { Crosshair, Signpost } from 'lucide-react'
import type { CheckResult } from '../../../contract/grade.ts'
import { logKey, useChecks, useLessonStores } from '../../lab/index.ts'
import { clockText, countText, pointOfNoReturnText } from '../../../views/reducers/index.ts'
import { Button, InlineCode } from '../../design/index.ts'
import styles from './PointOfNoReturn.module.css'

/** Shows the search's progress and result. */
export function PointOfNoReturn({ result, title }: { result: CheckResult; title: string }) {
  const { checks, ui } = useLessonStores()
  const search = useChecks((state) => state.pointsOfNoReturn.get(logKey(result.id, result.seed)))
  if (search === undefined) return null
  if (search.status === 'searching') {
    return (
      <div className={styles.found}>
        <p role="status">
          Looking for the point of no return{search.runs > 0 && `: ${countText(search.runs, 'run')} so far`}
        </p>
        <Button size="sm" onPress={() => checks.getState().cancelPointOfNoReturn(result)}>
          Cancel
        </Button>
      </div>
    )
  }
  if (search.status === 'failed') {
    return (
      <div className={styles.found}>
        <p role="status">The search for the point of no return failed: {search.detail}</p>
        <Button size="sm" onPress={() => checks.getState().cancelPointOfNoReturn(result)}>
          Close
        </Button>
      </div>
    )
  }
  const { moment } = search.found
  return (
    <div className={styles.found} data-found={moment !== null || undefined}>
      <h4>
        <Signpost aria-hidden /> {moment === null ? 'No point of no return' : 'Point of no return'}
      </h4>
      <p role="status">
        <InlineCode text={pointOfNoReturnText(search.found)} />
      </p>
      {moment !== null && (
        <Button
          size="sm"
          icon={<Crosshair aria-hidden />}
          onPress={() =>
            ui.getState().showCheck({ id: result.id, seed: result.seed, title }, moment.event.t, moment.event.seq)
          }
        >
          Show it in the log, {clockText(moment.t)}
        </Button>
      )}
    </div>
  )
}
