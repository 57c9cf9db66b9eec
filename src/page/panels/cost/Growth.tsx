import { useMemo } from 'react'
import { CAUSE_WORDS, CAUSES, moneyText, spentAt, type Ledger } from '../../../views/cost/index.ts'
import { RangeChart } from '../charts/RangeChart.tsx'
import type { Line } from '../charts/TimeChart.tsx'
import { useShownRange } from '../charts/shown-range.ts'
import type { Moment } from '../../workbench/time/moment.ts'
import { getCauseInk } from './Causes.tsx'
import styles from './cost.module.css'

const POINTS = 120

/** What the run itself has cost at each moment, the causes on top of each other. */
export function Growth({ ledger, moment }: { ledger: Ledger; moment: Moment }) {
  const spent = Object.values(spentAt(ledger, moment.now)).reduce((sum, usd) => sum + usd, 0)
  const range = useShownRange(moment.end)
  const { times, lines } = useMemo(() => {
    const to = Math.min(range.to, moment.end)
    const times = Array.from({ length: POINTS + 1 }, (_, i) => range.from + ((to - range.from) * i) / POINTS)
    const sums = times.map((t) => spentAt(ledger, t))
    const below = times.map(() => 0)
    const lines = CAUSES.filter((cause) => (sums.at(-1)![cause] ?? 0) > 0).map((cause): Line => {
      const values = sums.map((one) => one[cause] ?? 0)
      return {
        name: CAUSE_WORDS[cause],
        values,
        ink: getCauseInk(cause),
        drawn: values.map((value, i) => (below[i]! += value)),
      }
    })
    return { times, lines }
  }, [ledger, moment, range])
  return (
    <section className={styles.section}>
      <h3>{`This run so far: ${moneyText(spent)}`}</h3>
      <RangeChart
        label="What this run has cost"
        isTable={false}
        times={times}
        lines={lines}
        range={range}
        moment={moment}
        format={moneyText}
        height={120}
        style="stack"
      />
    </section>
  )
}
