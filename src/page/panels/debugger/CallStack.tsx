import { causeText, type Timeline } from '../../../views/debugger/index.ts'
import styles from './Debugger.module.css'

interface Props {
  timeline: Timeline
  step: number
  shown: number
  onChoose(step: number): void
}

/** [DB3] The callers of a step, through the requests and messages that led to it. */
export function CallStack({ timeline, step, shown, onChoose }: Props) {
  const { steps, calls } = timeline.recording
  return (
    <div>
      <h3>Call stack</h3>
      <ol className={styles.rows} aria-label="Call stack">
        {timeline.stack(step).map((one) => {
          const { name, process } = calls[steps[one]!.call]!
          const { cause } = timeline.frameOf(one)
          return (
            <li key={one}>
              <button type="button" aria-current={one === shown} onClick={() => onChoose(one)}>
                <b>{name.replaceAll('.<locals>', '')}</b>{' '}
                <i>
                  {process}, line {steps[one]!.line}
                </i>
              </button>
              {cause && <p className={styles.cause}>↑ {causeText(cause)}</p>}
            </li>
          )
        })}
      </ol>
    </div>
  )
}
