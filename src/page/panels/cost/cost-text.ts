import { CAUSE_WORDS, CAUSES, moneyText, type Bill, type ByCause, type Cause } from '../../../views/cost/index.ts'
import { countText } from '../../../views/reducers/index.ts'

/** 12 requests a second, 40 requests an hour */
export function loadText(perSecond: number): string {
  const [rate, unit] =
    perSecond >= 1
      ? [perSecond, 'second']
      : perSecond >= 1 / 60
        ? [perSecond * 60, 'minute']
        : [perSecond * 3600, 'hour']
  return `${countText(Number(rate.toPrecision(2)), 'request')} ${unit === 'hour' ? 'an' : 'a'} ${unit}`
}

/** The causes that cost something, the dearest first. */
export const paidCauses = (causes: ByCause): Cause[] =>
  CAUSES.filter((cause) => causes[cause] > 0).sort((a, b) => causes[b] - causes[a])

/** 2 Fargate containers with 0.5 vCPU and 1 GB */
export function containersText({ containers: { of } }: Bill): string {
  return of.map(({ count, name, vcpus, gb }) => `${count} × ${name} (${vcpus} vCPU, ${gb} GB)`).join(', ')
}

/** When containers are the better choice, in a sentence. */
export function describeBreakEven({ cheaperFrom, rate }: Bill): string {
  if (cheaperFrom === null) return 'With peaks like these, functions are cheaper at any load.'
  if (cheaperFrom === 0) return 'Containers are cheaper at any load.'
  return rate < cheaperFrom
    ? `Containers become cheaper above ${loadText(cheaperFrom)}.`
    : `Functions are cheaper only below ${loadText(cheaperFrom)}.`
}

/** The bill as people send it to each other. */
export function billText(bill: Bill): string {
  const causes = paidCauses(bill.causes).map((cause) => `- ${CAUSE_WORDS[cause]}: ${moneyText(bill.causes[cause])}`)
  return [
    `${moneyText(bill.month)} a month at ${loadText(bill.rate)}`,
    ...causes,
    ...(bill.free > 0 ? [`- Free tier: ${moneyText(-bill.free)}`] : []),
    ...(bill.containers.of.length > 0
      ? [
          `${moneyText(bill.containers.month)} on always-on containers: ${containersText(bill)}`,
          describeBreakEven(bill),
        ]
      : []),
  ].join('\n')
}
