import { Copy, X } from 'lucide-react'
import { SECOND } from '../../../lib/time.ts'
import { useLessonStores } from '../../lab/index.ts'
import { bytesText, clockText, countText, durationText } from '../../../views/reducers/index.ts'
import type { Message, Step } from '../../../views/reducers/index.ts'
import { Button, IconButton } from '../../design/index.ts'
import { prettyPrintJson } from '../http/pretty-json.ts'
import { formatMessageLocation, MESSAGE_STATE_LABELS } from './broker-terms.ts'
import styles from './BusPanel.module.css'
import { DebugButton } from '../parts/DebugButton.tsx'

/**
 * One message: its history from produce to ack, then its content. Everything is rendered as text, whatever a service
 * has put into it.
 */
export function MessageDetails({
  message,
  until,
  onClose,
  onAgain,
}: {
  message: Message
  until: number
  onClose(): void
  onAgain(): void
}) {
  const { ui } = useLessonStores()
  const steps = message.steps.filter((step) => step.seq < until)
  return (
    <section className={styles.details} aria-label={`Message ${message.id}`}>
      <header>
        <h3>
          #{message.id} <code>{formatMessageLocation(message)}</code> {MESSAGE_STATE_LABELS[message.state].word}
        </h3>
        {steps[0] && <DebugButton seq={steps[0].seq} />}
        <Button size="sm" icon={<Copy aria-hidden />} onPress={onAgain}>
          Publish again
        </Button>
        <IconButton size="sm" label="Close the message" onPress={onClose}>
          <X aria-hidden />
        </IconButton>
      </header>
      <details className={styles.history} open={steps.length <= FEW}>
        <summary>
          {historyText(steps)}
          <Life steps={steps} />
        </summary>
        <ol className={styles.steps}>
          {steps.map((step, i) => (
            <li key={step.seq}>
              <button type="button" onClick={() => ui.getState().select(step.seq, step.t)}>
                <time>{i === 0 ? clockText(step.t) : `+${durationText(step.t - message.t)}`}</time>
                <span>{stepText(step)}</span>
              </button>
            </li>
          ))}
        </ol>
      </details>
      <dl>
        <dt>headers</dt>
        <dd>{message.headers.map(([name, value]) => `${name}: ${value}`).join('\n') || 'none'}</dd>
        <dt>key</dt>
        <dd>{message.key ?? 'none'}</dd>
        <dt>body</dt>
        <dd>
          {message.body.size === 0
            ? 'empty'
            : `${prettyPrintJson(message.body.text)}\n(${bytesText(message.body.size)})`}
        </dd>
      </dl>
    </section>
  )
}

/** A history of up to this many steps is shown without a click. */
const FEW = 6

/** "170 attempts, 5 per second" */
function historyText(steps: readonly Step[]): string {
  const attempts = steps.filter(({ kind }) => kind === 'delivered')
  if (attempts.length === 0) return 'Not delivered yet'
  const seconds = (attempts.at(-1)!.t - attempts[0]!.t) / SECOND
  const rate = seconds > 0 ? (attempts.length - 1) / seconds : 0
  return `${countText(attempts.length, 'attempt')}${rate >= 1 ? `, ${Math.round(rate)} per second` : ''}`
}

function stepText({ kind, who, queue, note }: Step): string {
  const by = who === '' ? '' : kind === 'delivered' || kind === 'dead' ? ` to ${who}` : ` by ${who}`
  const where = queue === '' || queue === who ? '' : ` (${queue})`
  if (note === 'committed') return `committed${by}${where}`
  return `${kind}${kind === 'produced' && who === '' ? ' by hand' : by}${where}${note === '' ? '' : `: ${note}`}`
}

const WIDTH = 100
const RED: ReadonlySet<Step['kind']> = new Set(['dead', 'dropped', 'rejected', 'given up'])
const AMBER: ReadonlySet<Step['kind']> = new Set(['sent back', 'requeued'])

/** The message's history as a line, where it is too long to list at once. */
function Life({ steps }: { steps: readonly Step[] }) {
  const first = steps[0]
  if (first === undefined || steps.length <= FEW) return null
  const span = Math.max(1, steps.at(-1)!.t - first.t)
  return (
    <svg
      className={styles.life}
      viewBox={`0 0 ${WIDTH + 8} 12`}
      preserveAspectRatio="none"
      role="img"
      aria-label={`${steps.length} steps in ${durationText(span)}`}
    >
      <line x1={4} x2={WIDTH + 4} y1={6} y2={6} />
      {steps.map((step) => (
        <rect
          key={step.seq}
          className={
            RED.has(step.kind)
              ? styles.red
              : AMBER.has(step.kind)
                ? styles.amber
                : step.kind === 'acknowledged'
                  ? styles.green
                  : ''
          }
          x={3.5 + ((step.t - first.t) / span) * WIDTH}
          y={1}
          width={1}
          height={10}
        />
      ))}
    </svg>
  )
}
