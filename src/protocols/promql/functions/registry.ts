import { BUCKETS } from './buckets.ts'
import type { PromqlFunction } from './function.ts'
import { LABEL_FUNCTIONS } from './labelling.ts'
import { TIME_FUNCTIONS } from './time.ts'
import { OVER_TIME } from './over-time.ts'
import { ABSENT_FUNCTIONS } from './absent.ts'
import { RATES } from './rates.ts'
import { VALUES } from './values.ts'

/** All functions by name, except those for native histograms. */
export const FUNCTIONS: ReadonlyMap<string, PromqlFunction> = new Map(
  Object.entries({
    ...BUCKETS,
    ...LABEL_FUNCTIONS,
    ...TIME_FUNCTIONS,
    ...OVER_TIME,
    ...ABSENT_FUNCTIONS,
    ...RATES,
    ...VALUES,
  }),
)
