import { messageOf } from '../src/lib/error-message.ts'
import { plural } from '../src/lib/plural.ts'
import { readArguments } from './testing/arguments.ts'
import { DURATIONS, expectedSeconds, saveDurations } from './testing/durations.ts'
import { Inputs } from './testing/inputs.ts'
import { allJobs } from './testing/jobs.ts'
import { planRun } from './testing/plan.ts'
import { Records } from './testing/records.ts'
import { conclude, runJobs } from './testing/run.ts'
import { minutesText } from './testing/slowest.ts'

/** `npm run test:all`: the complete run, or a part of it. docs/contributing/TESTING.md describes the options. */
async function main(): Promise<void> {
  const began = Number(process.env['TEST_BEGAN'] ?? Date.now())
  const options = readArguments(process.argv.slice(2))
  const records = new Records()
  if (options.saveDurations) {
    saveDurations(allJobs(), (job) => (records.read(job)?.failed === 0 ? records.read(job)?.seconds : undefined))
    console.log(`${DURATIONS} now has the durations of the jobs that have passed on this machine.`)
    return
  }
  const inputs = new Inputs()
  const { wanted, due } = planRun(allJobs(), options, { inputs, records, day: Math.floor(began / 86_400_000) })
  if (options.list) {
    for (const job of wanted)
      console.log(`${job.name} (${job.tier}, ${expectedSeconds(job)} s): ${records.status(job, inputs.digestOf(job))}`)
    return
  }
  const done = wanted.length - due.length
  console.log(`${plural(due.length, 'job')} to run${done > 0 ? `; ${done} already done with the same inputs` : ''}.`)
  if (due.length === 0) return
  const deadline = began + options.minutes * 60_000
  const { outcomes, left } = await runJobs(due, { inputs, records, workers: options.workers, deadline })
  if (left.length > 0) {
    const suites = [...new Set(left.map(({ suite }) => suite))].join(', ')
    console.log(`\nThere was no time for ${plural(left.length, 'job')} of these suites, which come next: ${suites}.`)
  }
  console.log(`\nThe run took ${minutesText((Date.now() - began) / 1000)}.`)
  conclude(outcomes)
}

await main().catch((error: unknown) => {
  console.error(messageOf(error))
  process.exitCode = 2
})
