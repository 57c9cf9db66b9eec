import type { Ns } from '../../../lib/time.ts'
import { clockText, durationText, ownWork, whoText, type Span } from '../../../views/reducers/index.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { buildTraceRows } from './rows.ts'
import styles from './Sequence.module.css'
import { listParticipants, listSequenceSteps, type Step } from './sequence-steps.ts'
import { meaningAt, resultText, tookText, whatText } from './span-text.ts'

/** The maximum number of steps in the diagram, and of lines in the table. Nobody reads more. */
const [DRAWN, LISTED] = [60, 500]
/** Distances in px: between two lifelines, between two steps, and the space above and to the left of them. */
const [COLUMN, STEP, TOP, LEFT] = [190, 36, 44, 84]

/** A request as a sequence diagram, with a table of the same steps. */
export default function Sequence({ root, now, onClose }: { root: Span; now: Ns; onClose(): void }) {
  const steps = listSequenceSteps(root, now)
  const rows = buildTraceRows([root], new Set(), now)
  return (
    <Dialog title={`${whatText(root)}, ${clockText(root.start)}`} isOpen size="lg" scrolls onClose={onClose}>
      <Diagram steps={steps.slice(0, DRAWN)} />
      {steps.length > DRAWN && (
        <p className={styles.note}>
          The first {DRAWN} of {steps.length.toLocaleString('en')} steps are drawn. The table has more.
        </p>
      )}
      <table className={styles.table}>
        <thead>
          <tr>
            <th>Sent</th>
            <th>From</th>
            <th>To</th>
            <th>What</th>
            <th>Result</th>
            <th>Took</th>
            <th>Own work</th>
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, LISTED).map(({ span, depth }) => (
            <tr key={span.id} data-meaning={meaningAt(span, now) ?? undefined}>
              <td>{clockText(span.start)}</td>
              <td>{whoText(span.from)}</td>
              <td>{span.to}</td>
              <td style={{ paddingLeft: 8 + depth * 10 }}>{whatText(span)}</td>
              <td>{resultText(span, now)}</td>
              <td>{tookText(span, now)}</td>
              <td>{workText(span, now)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Dialog>
  )
}

function workText(span: Span, now: Ns): string {
  const time = ownWork(span, now).reduce((sum, { from, to }) => sum + to - from, 0)
  return time === 0 ? 'none' : durationText(time)
}

function Diagram({ steps }: { steps: readonly Step[] }) {
  const parties = listParticipants(steps)
  const [width, height] = [LEFT + parties.length * COLUMN, TOP + steps.length * STEP + 12]
  const xOf = (name: string) => LEFT + (parties.indexOf(name) + 0.5) * COLUMN
  return (
    <svg
      className={styles.diagram}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label="Sequence diagram. The table below has the same data."
    >
      {parties.map((name) => (
        <g key={name}>
          <line className={styles.life} x1={xOf(name)} x2={xOf(name)} y1={30} y2={height} />
          <text className={styles.party} x={xOf(name)} y={20}>
            {whoText(name)}
          </text>
        </g>
      ))}
      {steps.map((step, i) => (
        <Arrow key={i} step={step} from={xOf(step.from)} to={xOf(step.to)} y={TOP + (i + 0.7) * STEP} />
      ))}
    </svg>
  )
}

/**
 * A solid line for a request, a dashed one for a response. If a request never arrived, its line ends half-way at a
 * cross.
 */
function Arrow({
  step: { sent, text, isResponse, isFailed },
  from,
  to,
  y,
}: {
  step: Step
  from: number
  to: number
  y: number
}) {
  const isLost = isFailed && !isResponse
  const end = isLost ? (from + to) / 2 : to
  const time = (
    <text className={styles.time} x={4} y={y + 4}>
      {clockText(sent)}
    </text>
  )
  if (from === to) {
    return (
      <g className={styles.failed}>
        {time}
        <path d={cross(from, y)} />
        <text x={from + 10} y={y + 4}>
          {text}
        </text>
      </g>
    )
  }
  return (
    <g className={isFailed ? styles.failed : undefined}>
      {time}
      <line
        className={styles.arrow}
        x1={from}
        x2={end}
        y1={y}
        y2={y}
        strokeDasharray={isResponse ? '5 4' : undefined}
      />
      <path d={isLost ? cross(end, y) : tip(end, y, from < to ? -7 : 7)} />
      <text className={styles.label} x={(from + to) / 2} y={y - 6}>
        {short(text)}
      </text>
    </g>
  )
}

const cross = (x: number, y: number): string => `M${x - 4} ${y - 4} l8 8 m0 -8 l-8 8`
const tip = (x: number, y: number, back: number): string => `M${x + back} ${y - 4} L${x} ${y} L${x + back} ${y + 4}`
const short = (text: string): string => (text.length > 26 ? `${text.slice(0, 25)}\u2026` : text)
