import { createCostComparison, moneyText, type Bill, type Ledger, type Month } from '../../../views/cost/index.ts'
import styles from './cost.module.css'
import { LoadChart } from './LoadChart.tsx'
import { describeBreakEven, containersText } from './cost-text.ts'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

const POINTS = 120

/** The same load on containers that always run, and from which load on they are the cheaper choice. */
export function Comparison({ bill, ledger, like }: { bill: Bill; ledger: Ledger; like: Month }) {
  const { rate, cheaperFrom, containers, month } = bill
  const points = useKeyedMemo(() => {
    const compare = createCostComparison(ledger, like)
    const most = Math.max(1.25 * rate, 2 * (cheaperFrom ?? rate))
    const loads = Array.from({ length: POINTS + 1 }, (_, i) => (i * most) / POINTS)
    const costs = loads.map((load) => compare(load / rate))
    return { loads, functions: costs.map((one) => one.functions), containers: costs.map((one) => one.containers) }
  }, [bill])
  return (
    <section className={styles.section}>
      <h3>Functions or containers?</h3>
      <p>
        {`This load costs ${moneyText(month)} on functions and `}
        <b>{moneyText(containers.month)}</b>
        {` on always-on containers: ${containersText(bill)}. `}
        <b>{describeBreakEven(bill)}</b>
      </p>
      <LoadChart {...points} here={rate} crossing={cheaperFrom} />
    </section>
  )
}
