/** Numbers of passed and failed tests. */
export interface Counts {
  passed: number
  failed: number
}

export const add = (a: Counts, b: Counts): Counts => ({ passed: a.passed + b.passed, failed: a.failed + b.failed })

export const summary = ({ passed, failed }: Counts, skipped = 0): string =>
  `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
