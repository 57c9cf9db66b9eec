import { useMemo } from 'react'
import type { Ns } from '../../../lib/time.ts'
import { classifyDrift, DRIFT, DRIFT_VALUES, driftAt, listDriftFields } from '../../../views/reducers/index.ts'
import type { TimeRange, VersionView } from '../../../views/reducers/index.ts'
import { Badge } from '../../design/index.ts'
import { RangeChart } from '../charts/RangeChart.tsx'
import type { Moment } from '../../workbench/time/moment.ts'
import { useColours } from '../parts/colours.ts'
import styles from './models.module.css'
import { DRIFT_WORDS, isDrawable } from './model-text.ts'

const LIMIT_COLOURS = { some: '--degraded', much: '--failed' }
const indexText = (psi: number): string => psi.toFixed(2)

/** How far the inputs and outputs of a version are from its training data, each as a line. */
export function Drift({
  version,
  isTable,
  times,
  range,
  moment,
}: {
  version: VersionView
  isTable: boolean
  times: readonly Ns[]
  range: TimeRange
  moment: Moment
}) {
  const colours = useColours(LIMIT_COLOURS)
  const limits = useMemo(
    () => [
      { value: DRIFT.some, colour: colours.some },
      { value: DRIFT.much, colour: colours.much },
    ],
    [colours],
  )
  const watched = useMemo(() => listDriftFields(version), [version])
  const lines = useMemo(
    () =>
      watched.map((one) => ({ name: one.field.name, values: times.map((t) => driftAt(one, Math.min(t, moment.end))) })),
    [watched, times, moment.end],
  )
  if (watched.length === 0) return null
  const now = watched.map((one) => ({ name: one.field.name, psi: driftAt(one, moment.now) }))
  const most = now.reduce((worst, one) => ((one.psi ?? -1) > (worst.psi ?? -1) ? one : worst))
  const { meaning, word } = DRIFT_WORDS[classifyDrift(most.psi ?? 0)]
  return (
    <div className={styles.chart}>
      <h3>{`Drift from the training data of version ${version.label}`}</h3>
      {most.psi === null ? (
        <p className={styles.note}>{`Drift is measured once there are ${DRIFT_VALUES.least} predictions.`}</p>
      ) : (
        <>
          <p className={styles.note}>
            <Badge meaning={meaning}>{word}</Badge>
            {` ${most.name} has drifted most: ${indexText(most.psi)}. Above ${DRIFT.some} is moderate drift, above ${DRIFT.much} is large.`}
          </p>
          {isDrawable(lines) && (
            <RangeChart
              label={`Drift of version ${version.label}`}
              isTable={isTable}
              times={times}
              lines={lines}
              range={range}
              moment={moment}
              format={indexText}
              height={110}
              least={0.3}
              limits={limits}
            />
          )}
        </>
      )}
    </div>
  )
}
