import type { Lab } from '../../contract/lab.ts'
import { computePeriodBill, ledger, type Bill } from '../../views/cost/index.ts'
import { CheckMistake, type RequestOf } from './judge-protocol.ts'
import type { LabWorld } from './advance-time.ts'

/** What a month of the lab's functions costs if it goes like the time since `since`. */
export function billSince(world: LabWorld, lab: Lab, { since }: RequestOf<'bill'>): Bill {
  if (!lab.services.some((service) => service.function))
    throw new CheckMistake('lab.bill() needs serverless functions, but this lab has none')
  if (since >= world.now)
    throw new CheckMistake(
      'lab.bill() needs some time to pass: call it after lab.load(...) or lab.sleep(...), with a `since` in the past',
    )
  return computePeriodBill(ledger.apply(ledger.create(), world.log.events), since, world.now)
}
