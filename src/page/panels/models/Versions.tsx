import { useMemo } from 'react'
import { countText, computeVersionStats, hasClasses, msText, shareText } from '../../../views/reducers/index.ts'
import type { ModelView, TimeRange, VersionView } from '../../../views/reducers/index.ts'
import { Swatch } from '../charts/Legend.tsx'
import type { Moment } from '../../workbench/time/moment.ts'
import styles from './models.module.css'
import { createUnitFormatter, getPredictionUnit } from './model-text.ts'

/** What each version did up to the moment in view. A click shows the drift and the card of a version. */
export function Versions({
  model,
  range,
  moment,
  shown,
  onChoose,
}: {
  model: ModelView
  range: TimeRange
  moment: Moment
  shown: VersionView
  onChoose(key: string): void
}) {
  const to = Math.min(range.to, moment.now)
  const figures = useMemo(
    () => model.versions.map((version) => computeVersionStats(model, version, { from: Math.min(range.from, to), to })),
    [model, range.from, to],
  )
  const error = hasClasses(model) ? shareText : createUnitFormatter(getPredictionUnit(model))
  return (
    <div className={styles.scroll}>
      <table className={styles.table}>
        <caption className="visually-hidden">{`Versions of ${model.name}`}</caption>
        <thead>
          <tr>
            <th scope="col">Version</th>
            <th scope="col">Answers</th>
            <th scope="col">Rows/s</th>
            <th scope="col">Latency</th>
            {model.hasTruth && <th scope="col">Error</th>}
          </tr>
        </thead>
        <tbody>
          {model.versions.map((version, ink) => {
            const { share, perSecond, durationMs, error: wrong, failed, rows } = figures[ink]!
            const isShadow = rows > 0 && share === 0
            return (
              <tr key={version.key} aria-current={version === shown ? 'true' : undefined}>
                <th scope="row">
                  <button
                    type="button"
                    className={styles.version}
                    aria-pressed={version === shown}
                    onClick={() => onChoose(version.key)}
                  >
                    <Swatch of={ink} width={14} />
                    {version.label || 'unversioned'}
                  </button>
                </th>
                <td title={isShadow ? 'This version runs alongside another. Its predictions are not used.' : undefined}>
                  {rows === 0 ? '–' : isShadow ? 'shadow' : shareText(share ?? 0)}
                </td>
                <td>{rows === 0 ? '–' : Number(perSecond.toPrecision(2))}</td>
                <td>
                  {durationMs === null ? '–' : msText(durationMs)}
                  {failed > 0 && <em>{` ${countText(failed, 'failure')}`}</em>}
                </td>
                {model.hasTruth && <td>{wrong === null ? '–' : error(wrong)}</td>}
              </tr>
            )
          })}
        </tbody>
      </table>
    </div>
  )
}
