/** What a lab's functions cost: the price list, and the bill out of the event log. */
export { computeMonthlyBill, computePeriodBill, type Bill, type ByCause } from './bill.ts'
export { createCostComparison } from './compare.ts'

export { billedRates, rateText } from './rates.ts'
export { CAUSE_WORDS, CAUSES, ledger, type Cause, type Ledger } from './ledger.ts'
export { spentAt } from './bill-lines.ts'
export { monthOfTraffic, type Month } from './month.ts'
export { functionPrices, type FunctionPrice, type UnitPrice } from './unit-prices.ts'
export { moneyText } from './money.ts'
export { isConfirmed, type Rate } from './price-model.ts'
export { MESSAGE_PRICES, PRICES_DATE } from './prices.ts'
