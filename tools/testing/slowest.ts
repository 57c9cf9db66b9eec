import { browserFile, nodeFile, resultsOf, specsIn, type Report } from './reports.ts'

/** The duration of a test file, from the reports of both runners. */
export interface Timed {
  file: string
  seconds: number
}

const timesOf = ({ testResults = [], suites = [] }: Report): Timed[] => [
  ...testResults.map((one) => ({ file: nodeFile(one), seconds: ((one.endTime ?? 0) - (one.startTime ?? 0)) / 1000 })),
  ...suites.map((suite) => ({
    file: browserFile(suite),
    seconds:
      specsIn(suite)
        .flatMap(resultsOf)
        .reduce((sum, { duration = 0 }) => sum + duration, 0) / 1000,
  })),
]

export const slowest = (reports: readonly Report[], count: number): Timed[] =>
  reports
    .flatMap(timesOf)
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, count)

export const slowestText = (reports: readonly Report[], count = 5): string =>
  [
    'The slowest test files:',
    ...slowest(reports, count).map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}`),
  ].join('\n')

export const minutesText = (seconds: number): string => `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s`

/** The minutes that `npm test` should take in a fresh clone on two cores. Machines differ, so no run fails over it. */
const BUDGET = 10

export function durationText(seconds: number): string {
  const took = `The quick tests took ${minutesText(seconds)}`
  return seconds <= 60 * BUDGET
    ? `${took}.`
    : `${took}, and should take ${BUDGET} min. Unless this machine is slow or busy, speed up the slowest files, or move ` +
        'them into a suite (tools/testing/suites.ts).'
}
