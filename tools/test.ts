import { fail } from '../src/node/bootstrap/run.mjs'
import { Inputs } from './testing/inputs.ts'
import { named, quickJobs } from './testing/jobs.ts'
import { longestFirst } from './testing/order.ts'
import { Records } from './testing/records.ts'
import { conclude, runJobs } from './testing/run.ts'
import { durationText, slowestText } from './testing/slowest.ts'

/** `npm test`: builds, and runs the quick tests. `npm test -- node` runs one part, and `npm test -- build` none. */
try {
  const args = process.argv.slice(2)
  const parts = args.filter((name) => name !== 'build')
  const jobs = args.length > 0 && parts.length === 0 ? [] : named(quickJobs(), parts)
  const { outcomes } = await runJobs(longestFirst(jobs), { inputs: new Inputs(), records: new Records() })
  if (args.length === 0)
    console.log(`\n${slowestText(outcomes.map(({ report }) => report))}\n\n${durationText(process.uptime())}`)
  conclude(outcomes)
} catch (error) {
  fail(error)
}
