import { getErrorMessage } from '../src/lib/error-message.ts'
import { plural } from '../src/lib/plural.ts'
import { ROOT } from '../src/node/system/paths.ts'
import { readArguments } from './testing/arguments.ts'
import { expectedSeconds, saveDurations, totalSeconds } from './testing/durations.ts'
import { Inputs } from './testing/inputs/inputs.ts'
import { SAVED } from './testing/inputs/project-files.ts'
import { allJobs, type Job } from './testing/jobs.ts'
import { planRun } from './testing/plan.ts'
import { conclude, minutesText, namesText } from './testing/print.ts'
import { Records } from './testing/records.ts'
import { runJobs } from './testing/run.ts'

function save(jobs: Job[], inputs: Inputs, records: Records): void {
  // The durations are those of an ordinary run, which defers what it can.
  const secondsOf = (job: Job): number | undefined => {
    const record = records.read(job)
    const isOrdinary = record?.failed === 0 && record.skipped.length === 0 && (record.isBrief || !job.defersUntil)
    return isOrdinary ? record.seconds : undefined
  }
  saveDurations(new Map(jobs.map((job) => [job.name, secondsOf(job)])))
  const count = records.save(jobs, inputs)
  console.log(
    `${count} of ${jobs.length} jobs have passed on these sources. Commit ${Object.values(SAVED).join(' and ')}.`,
  )
}

/** `npm run test:all`: the complete run, or a part of it. docs/contributing/TESTING.md describes the options. */
async function main(): Promise<void> {
  const began = Number(process.env['TEST_BEGAN'] ?? Date.now())
  const options = readArguments(process.argv.slice(2))
  const [jobs, inputs, records] = [allJobs(), new Inputs(), new Records()]
  if (options.save) return save(jobs, inputs, records)
  const { chosen, due } = planRun(jobs, options, { root: ROOT, inputs, records })
  if (options.list)
    for (const job of due)
      console.log(
        `${job.name} (${expectedSeconds(job)} s${job.isBrief ? ', brief' : ''}): ${records.status(job, inputs)}`,
      )
  const done = chosen.length - due.length
  console.log(
    `${plural(due.length, 'job')} to run, of about ${minutesText(totalSeconds(due))} in all` +
      `${done > 0 ? `; ${done} already done with the same inputs` : ''}.`,
  )
  const partial = chosen.filter((job) => records.status(job, inputs) === 'skipped tests')
  if (partial.length > 0 && done > 0)
    console.log(`Tests have skipped themselves in these jobs. To try them again, name them:\n${namesText(partial)}`)
  if (options.list || due.length === 0) return
  const deadline = began + options.minutes * 60_000
  const { outcomes, left } = await runJobs(due, { inputs, records, workers: options.workers, deadline })
  if (deadline < Infinity) records.left = left.map(({ name }) => name)
  if (left.length > 0)
    console.log(
      `\nThere was no time for ${plural(left.length, 'job')}, which come first next time:\n${namesText(left)}`,
    )
  console.log(`\nThe run took ${minutesText((Date.now() - began) / 1000)}.`)
  conclude(outcomes)
}

await main().catch((error: unknown) => {
  console.error(getErrorMessage(error))
  process.exitCode = 2
})
