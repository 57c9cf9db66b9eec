import { ChevronDown, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import {
  classifyDrift,
  buildRowCells,
  clockText,
  countText,
  driftAt,
  msText,
  numberText,
  rowsKept,
  listDriftFields,
  type Cell,
  type ModelView,
  type VersionView,
} from '../../../views/reducers/index.ts'
import { classes, Mark } from '../../design/index.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import { cellText, DRIFT_WORDS } from './model-text.ts'
import styles from './Predictions.module.css'

/** How many runs are listed. */
const LATEST = 50

type Side = 'inputs' | 'outputs'
interface Column {
  side: Side
  name: string
}
export interface VersionRun {
  version: VersionView
  run: VersionView['runs'][number]
}

/** The runs of a model up to the moment in view, the latest first. */
export const runsUpTo = ({ versions }: ModelView, { count }: Moment): VersionRun[] =>
  versions
    .flatMap((version) => version.runs.filter(({ seq }) => seq < count).map((run) => ({ version, run })))
    .sort((a, b) => b.run.seq - a.run.seq)

const cellsIn = ({ version, run }: VersionRun, side: Side, row: number): Cell[] =>
  buildRowCells(version.card?.[side] ?? [], run[side], row)

/** What a model got and returned in its latest runs, below the drift of each of those values. */
export function Predictions({ model, runs, moment }: { model: ModelView; runs: VersionRun[]; moment: Moment }) {
  const latest = runs.slice(0, LATEST)
  const columns = (['inputs', 'outputs'] as const).flatMap((side) =>
    [...new Set(latest.flatMap((one) => cellsIn(one, side, 0).map(({ name }) => name)))].map((name) => ({
      side,
      name,
    })),
  )
  const hasVersions = model.versions.length > 1
  const fieldOf = ({ side, name }: Column) => latest[0]?.version.card?.[side].find((field) => field.name === name)
  return (
    <div className={styles.scroll} role="group" aria-label="Latest predictions" tabIndex={0}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{hasVersions ? 'Version, rows' : 'Rows'}</th>
            {columns.map((column) => (
              <th
                key={`${column.side} ${column.name}`}
                scope="col"
                className={styles[column.side]}
                title={[fieldOf(column)?.unit, fieldOf(column)?.about].filter(Boolean).join(', ')}
              >
                <small>{column.side === 'inputs' ? 'input ' : 'output '}</small>
                {column.name}
              </th>
            ))}
            <th scope="col">Took</th>
            <th scope="col">Time</th>
          </tr>
        </thead>
        <tbody>
          {model.versions.map((version) => (
            <DriftRow key={version.key} version={version} columns={columns} isNamed={hasVersions} moment={moment} />
          ))}
          {latest.map((one) => (
            <RunRows key={one.run.seq} {...one} columns={columns} isNamed={hasVersions} />
          ))}
        </tbody>
      </table>
      {runs.length > LATEST && (
        <p className={styles.note}>{`The latest ${LATEST} of ${countText(runs.length, 'run')}.`}</p>
      )}
    </div>
  )
}

interface RowProps {
  version: VersionView
  columns: readonly Column[]
  /** The row says which version it belongs to. */
  isNamed: boolean
}

function DriftRow({ version, columns, isNamed, moment }: RowProps & { moment: Moment }) {
  const drifts = new Map(listDriftFields(version).map((watched) => [watched.field, driftAt(watched, moment.now)]))
  if ([...drifts.values()].every((psi) => psi === null)) return null
  return (
    <tr className={styles.drift}>
      <th scope="row" title="How far the latest values are from the training data">
        {isNamed ? `v${version.label} drift` : 'Drift'}
      </th>
      {columns.map(({ side, name }) => {
        const field = version.card?.[side].find((one) => one.name === name)
        const psi = (field && drifts.get(field)) ?? null
        const band = psi === null ? null : DRIFT_WORDS[classifyDrift(psi)]
        return (
          <td key={`${side} ${name}`} title={band ? `${band.word} drift` : undefined}>
            {band && (
              <span className={styles[band.meaning]}>
                <Mark meaning={band.meaning} /> {psi!.toFixed(2)}
                <span className="visually-hidden">{`, ${band.word}`}</span>
              </span>
            )}
          </td>
        )
      })}
      <td colSpan={2} />
    </tr>
  )
}

/** A run with its first row. If it has more, a button shows them. */
function RunRows({ version, run, columns, isNamed }: RowProps & VersionRun) {
  const [isOpen, setOpen] = useState(false)
  const kept = rowsKept(run.rows, [...run.inputs, ...run.outputs])
  const values = (row: number) => {
    const cells = {
      inputs: cellsIn({ version, run }, 'inputs', row),
      outputs: cellsIn({ version, run }, 'outputs', row),
    }
    return columns.map(({ side, name }) => {
      const cell = cells[side].find((one) => one.name === name)
      return (
        <td key={`${side} ${name}`} className={styles[side]} title={cell?.values.join(', ')}>
          {cell && cellText(cell)}
        </td>
      )
    })
  }
  const remark = (text: string, className?: string) => (
    <tr>
      <td colSpan={columns.length + 3} className={classes(styles.remark, className)}>
        {text}
      </td>
    </tr>
  )
  return (
    <>
      <tr data-testid="prediction">
        <th scope="row">
          {isNamed && `v${version.label}${version.shadows.has(run) ? ' shadow' : ''}, `}
          {run.rows > 1 ? (
            <button type="button" className={styles.rows} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {`${numberText(run.rows)} rows`}
              {isOpen ? <ChevronDown aria-hidden /> : <ChevronRight aria-hidden />}
            </button>
          ) : (
            countText(run.rows, 'row')
          )}
        </th>
        {values(0)}
        <td className={styles.soft}>{msText(run.durationMs)}</td>
        <td className={styles.soft}>{clockText(run.t)}</td>
      </tr>
      {run.error !== undefined && remark(`Failed: ${run.error}`, styles.failed)}
      {isOpen &&
        Array.from({ length: kept - 1 }, (_, i) => (
          <tr key={i}>
            <th scope="row" className={styles.soft}>{`row ${i + 2}`}</th>
            {values(i + 1)}
            <td colSpan={2} />
          </tr>
        ))}
      {isOpen && kept < run.rows && remark(`The log keeps the values of the first ${countText(kept, 'row')} only.`)}
    </>
  )
}
