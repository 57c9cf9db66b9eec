import { expect, it } from 'vitest'
import { OfferList } from '../../../src/checks/defence/offers.ts'
import { isTrigger, scriptsOfTriggers } from '../../../src/checks/defence/triggers.ts'
import { DEFENCE_LIMITS } from '../../../src/contract/defence.ts'
import type { Lab } from '../../../src/contract/lab.ts'
import type { Action } from '../../../src/contract/review.ts'

const lab = { services: [{ name: 'api' }, { name: 'payments' }] } as Lab
const send = (method: string, url: string): Action => ({ do: 'send', request: { method, url, headers: [], body: '' } })
const [add, browse, order] = [send('PUT', '/concerts/jazz'), send('GET', '/concerts'), send('POST', '/orders')]

it('[DF9] lets each dependency fail in three ways during the busiest request, with faults that are on offer', () => {
  const offers = new OfferList([], lab)
  const steps = [add, browse, add, add, order].map((action) => ({
    action,
    callees: action === order ? ['payments'] : [],
  }))
  const scripts = scriptsOfTriggers(steps, offers, lab)
  for (const [i, trigger] of (['errors', 'outage', 'lost-response'] as const).entries()) {
    expect(scripts[i]).toHaveLength(DEFENCE_LIMITS.moves)
    expect(scripts[i]!.slice(0, 4)).toMatchObject([add, add, { fault: { scope: { to: 'payments' } } }, order])
    expect(scripts.map((actions) => actions.some((one) => isTrigger(one, trigger)))).toEqual(
      [0, 1, 2].map((j) => i === j),
    )
  }
  expect(offers.offers.faults.map(({ spec }) => spec.type)).toEqual(['timeout'])
})
