import { batchPattern, type Job } from './jobs.ts'
import { browserFile, nodeFile, specsIn, type Report } from './reports.ts'

/** Lists the tests of a report that did not run, apart from those that belong to another batch. */
export function skipsIn({ testResults = [], suites = [] }: Report, batch?: Job['batch']): string[] {
  const isInOtherBatch = (name: string): boolean =>
    batch !== undefined &&
    !batchPattern(batch.own).test(name) &&
    batch.all.some((word) => batchPattern(word).test(name))
  const ofVitest = testResults.flatMap((file) =>
    (file.assertionResults ?? [])
      .filter(({ status, fullName }) => status !== 'passed' && status !== 'failed' && !isInOtherBatch(fullName))
      .map(({ fullName }) => `${nodeFile(file)} › ${fullName}`),
  )
  const ofPlaywright = suites.flatMap((suite) =>
    specsIn(suite).flatMap(({ title, tests }) =>
      tests
        .filter(({ status }) => status === 'skipped')
        .map(({ annotations = [] }) =>
          [`${browserFile(suite)} › ${title}`, ...annotations.flatMap(({ description }) => description ?? [])].join(
            ': ',
          ),
        ),
    ),
  )
  return [...ofVitest, ...ofPlaywright]
}
