import { useState } from 'react'
import { causeText, describeStepEffect, type Cause, type Timeline } from '../../../views/debugger/index.ts'
import { clockText } from '../../../views/reducers/index.ts'
import { EmptyState } from '../../design/index.ts'
import styles from './Debugger.module.css'

/** The most lines that are listed. */
const LISTED = 500

const nameOf = (cause: Cause, number: number): string =>
  `${number + 1}. ${causeText(cause)}, ${'to' in cause ? cause.to : cause.process}, ${clockText(cause.t)}`

/** [DB4] The lines of two requests in the order in which they ran, so that a lost update can be seen. */
export function SideBySide(props: { timeline: Timeline; step: number; onChoose(step: number): void }) {
  const { timeline, step, onChoose } = props
  const { causes, recording } = timeline
  const [pair, setPair] = useState(() => firstPair(timeline, step))
  if (causes.length < 2)
    return <EmptyState title="This recording has only one request">Send two at once, then debug either one.</EmptyState>
  const columns = pair.map((index) => new Set(timeline.stepsOf(causes[index]!)))
  const all = [...new Set(columns.flatMap((steps) => [...steps]))].sort((a, b) => a - b)
  const isOutcome = (one: number) => recording.steps[one]!.kind === 'return'
  const rows = all.filter((one) => !isOutcome(one) || timeline.frameOf(one).cause !== undefined)
  const lines = recording.sources.map(({ text }) => text.split('\n'))
  const cell = (one: number) => {
    const { call, line, result } = recording.steps[one]!
    return (
      <button type="button" aria-current={one === step} onClick={() => onChoose(one)}>
        <i>
          {recording.calls[call]!.process}:{line}
        </i>{' '}
        {result === undefined && lines[recording.calls[call]!.source]![line - 1]?.trim()}{' '}
        <b>{describeStepEffect(recording, one)}</b>
      </button>
    )
  }
  return (
    <div className={styles.compared}>
      <table aria-label="Two requests side by side">
        <thead>
          <tr>
            {pair.map((index, side) => (
              <th key={side} scope="col">
                <select
                  aria-label={side === 0 ? 'First request' : 'Second request'}
                  value={index}
                  onChange={(event) => setPair(pair.with(side, Number(event.target.value)))}
                >
                  {causes.map((cause, i) => (
                    <option key={cause.seq} value={i}>
                      {nameOf(cause, i)}
                    </option>
                  ))}
                </select>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, LISTED).map((one) => (
            <tr key={one}>
              {columns.map((steps, side) => (
                <td key={side}>{steps.has(one) && cell(one)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > LISTED && (
        <p className={styles.hint}>
          These are the first {LISTED} of {rows.length} lines.
        </p>
      )}
    </div>
  )
}

/** The request of a step, and the nearest other one in the same service; best one that overlaps it. */
function firstPair(timeline: Timeline, step: number): number[] {
  const { causes, recording } = timeline
  const own =
    timeline
      .stack(step)
      .map((one) => timeline.frameOf(one).cause)
      .find(Boolean) ?? causes[0]
  if (own === undefined) return []
  const steps = timeline.stepsOf(own)
  const processOf = (cause: Cause) => recording.calls[recording.steps[timeline.entryOfCause(cause)!]!.call]!.process
  const distance = (cause: Cause): number => {
    const theirs = timeline.stepsOf(cause)
    const gap = Math.max(0, theirs[0]! - steps.at(-1)!, steps[0]! - theirs.at(-1)!)
    return processOf(cause) === processOf(own) ? gap : gap + recording.steps.length
  }
  const others = causes.filter((cause) => cause !== own).map((cause) => ({ cause, away: distance(cause) }))
  const other = others.sort((a, b) => a.away - b.away)[0]?.cause ?? own
  return [causes.indexOf(own), causes.indexOf(other)].sort((a, b) => a - b)
}
