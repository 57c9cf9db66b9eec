import { CircleDollarSign } from 'lucide-react'
import { computeMonthlyBill, functionPrices, ledger, monthOfTraffic } from '../../../views/cost/index.ts'
import { EmptyState } from '../../design/index.ts'
import { Crosshairs } from '../charts/crosshair.tsx'
import { useMoment, useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { NothingYet } from '../parts/NothingYet.tsx'
import { useAtPace } from '../parts/use-at-pace.ts'
import { Causes } from './Causes.tsx'
import { Comparison } from './Comparison.tsx'
import { Growth } from './Growth.tsx'
import { Headline } from './Headline.tsx'
import { Owners } from './Owners.tsx'
import { UnitPrices } from './UnitPrices.tsx'
import { Prices } from './Prices.tsx'
import styles from './cost.module.css'
import { useKeyedMemo } from '../../shared/use-keyed-memo.ts'

/** How often the bill changes at most, in ms. Nobody reads numbers that change in every frame. */
const PACE = 250

/** What the lab's functions cost up to the moment in view, and why. */
export function CostPanel() {
  const latest = useMoment()
  const moment = useAtPace(latest, latest.live ? PACE : 0)
  if (moment.events.length === 0 || moment.now === 0) {
    return (
      <NothingYet
        icon={<CircleDollarSign />}
        title="No bill yet"
        meanwhile="The bill starts with the first request to a function."
      >
        Run the lab and send requests to its functions to see what a million calls cost, and why.
      </NothingYet>
    )
  }
  return (
    <Crosshairs>
      <Bill moment={moment} />
    </Crosshairs>
  )
}

function Bill({ moment }: { moment: Moment }) {
  const whole = useWholeView(ledger, moment)
  const like = monthOfTraffic(whole, moment.now)
  // The month changes only with a call or a new setting, so its chart is not drawn again while the lab is idle.
  const bill = useKeyedMemo(() => computeMonthlyBill(whole, like), [whole, JSON.stringify([like.used, like.standing])])
  if (bill.owners.length === 0)
    return (
      <EmptyState icon={<CircleDollarSign />} title="Nothing to pay so far">
        Functions cost nothing until they are called. Send some requests.
      </EmptyState>
    )
  return (
    <div className={styles.panel}>
      <UnitPrices prices={functionPrices(whole, moment.now)} />
      <Headline bill={bill} />
      <Causes bill={bill} />
      {bill.containers.of.length > 0 && <Comparison bill={bill} ledger={whole} like={like} />}
      <Growth ledger={whole} moment={moment} />
      {bill.owners.length > 1 && <Owners bill={bill} />}
      <Prices ledger={whole} />
    </div>
  )
}
