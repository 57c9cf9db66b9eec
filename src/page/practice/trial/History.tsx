import type { Move, TrialRequest } from '../../../contract/review.ts'
import { compareOutcomes, linesOf, type EffectComparison } from '../../../course/review/compare.ts'
import { RESPONSE, TIME, type Observation } from '../../../course/review/summarise-effects.ts'
import type { TrialResult } from './stores/bench.ts'
import styles from './History.module.css'

/** What shows no difference is cut after this many characters. */
const MAX_LENGTH = 300

interface Props {
  made: readonly Move[]
  result: TrialResult | null
  /** Whether to spell out each request's body and pace. */
  showsRequests: boolean
}

/** The moves and their effects. The latest is first, so that it stays beside the map. */
export function History({ made, result, showsRequests }: Props) {
  if (made.length === 0) return null
  const compared = result?.baseline && compareOutcomes(result.baseline, result.outcome)
  const items = made.map(({ name, action }, i) => {
    const step = result?.outcome.steps[i]
    return (
      <li key={i} data-pending={step === undefined || undefined}>
        <p className={styles.move}>
          <span className={styles.number}>{i + 1}</span>
          <b>
            {{ inject: 'Inject: ', clear: 'Clear: ' }[action.do as string]}
            {name}
          </b>
          {action.do === 'send' && showsRequests && <code>{describeRequest(action.request)}</code>}
        </p>
        {step && (compared ? <Comparison rows={compared[i]!} /> : <Effects effects={step.effects} />)}
      </li>
    )
  })
  return (
    <ol reversed aria-label="What has happened" className={styles.history}>
      {items.reverse()}
    </ol>
  )
}

const describeRequest = ({ body, times = 1, every, timeout }: TrialRequest): string =>
  [body, times > 1 && `${times} times`, every && `every ${every} ms`, timeout && `timeout ${timeout} ms`]
    .filter(Boolean)
    .join(', ')

function Lines({ lines, isWhole = false }: { lines: string[]; isWhole?: boolean }) {
  return lines.map((line) => (
    <code key={line}>{isWhole || line.length <= MAX_LENGTH ? line : `${line.slice(0, MAX_LENGTH)}…`}</code>
  ))
}

function Effects({ effects }: { effects: Observation[] }) {
  const time = effects.find(({ what }) => what === TIME)
  const shown = effects
    .filter(({ what, isDetail }) => what !== TIME && !isDetail)
    .sort((a, b) => Number(b.what === RESPONSE) - Number(a.what === RESPONSE))
  if (shown.length === 0) return null
  return (
    <dl className={styles.effects}>
      {shown.map((effect) => (
        <div key={effect.what}>
          <dt>{effect.what === RESPONSE ? `After ${linesOf(time)[0]}` : effect.what}</dt>
          <dd>
            <Lines lines={linesOf(effect)} />
          </dd>
        </div>
      ))}
    </dl>
  )
}

function Comparison({ rows }: { rows: EffectComparison[] }) {
  if (rows.length === 0) return null
  return (
    <table className={styles.comparison}>
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">Outcome</span>
          </th>
          <th scope="col">Without the change</th>
          <th scope="col">With the change</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ what, main, branch, differs }) => (
          <tr key={what} data-differs={differs || undefined}>
            <th scope="row">
              {what}
              {differs && <small>differs</small>}
            </th>
            <td>
              <Lines lines={main} isWhole={differs} />
            </td>
            <td>
              <Lines lines={branch} isWhole={differs} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
