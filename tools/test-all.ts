import { getErrorMessage } from '../src/lib/error-message.ts'
import { plural } from '../src/lib/plural.ts'
import { ROOT } from '../src/node/system/paths.ts'
import { readArguments } from './testing/arguments.ts'
import { expectedSeconds, shardsOf, totalSeconds } from './testing/durations.ts'
import { changesSince } from './testing/git.ts'
import { allJobs, named } from './testing/jobs.ts'
import { nearestJobs } from './testing/nearest.ts'
import { conclude, minutesText } from './testing/print.ts'
import { readResults, recordResults } from './testing/results.ts'
import { runJobs } from './testing/run.ts'

/** `npm run test:all`: the complete run, or a part of it. docs/contributing/TESTING.md describes the options. */
async function main(): Promise<void> {
  const began = Number(process.env['TEST_BEGAN'] ?? Date.now())
  const { names, shard, since, results, list, minutes, workers } = readArguments(process.argv.slice(2))
  const all = named(allJobs(), names)
  const chosen = shard ? shardsOf(all, shard.count)[shard.index - 1]! : all
  const known = results === undefined ? undefined : readResults(results)
  const open = chosen.filter(({ name }) => known?.get(name)?.status !== 'passed')
  const { quick = [], slow = [] } = Object.groupBy(open, ({ isQuick }) => (isQuick ? 'quick' : 'slow'))
  const nearest = since === undefined ? undefined : nearestJobs(ROOT, slow, changesSince(ROOT, since))
  const jobs = nearest ? [...nearest.keys()] : [...quick, ...slow]

  if (list)
    for (const job of jobs)
      console.log(`${job.name} (${expectedSeconds(job)} s)${nearest ? ` for ${nearest.get(job)}` : ''}`)
  if (known) console.log(`${plural(chosen.length - open.length, 'job')} passed earlier, according to ${results}.`)
  const which = nearest ? ' near the changes, apart from those of `npm test`' : ' to run'
  console.log(`${plural(jobs.length, 'job')}${which}: about ${minutesText(totalSeconds(jobs))} for one worker.`)
  if (list) return

  const record = results === undefined ? undefined : recordResults(results)
  const result = await runJobs(jobs, { workers, record, deadline: began + minutes * 60_000 })
  console.log(`\nThe run took ${minutesText((Date.now() - began) / 1000)}.`)
  conclude(result)
}

await main().catch((error: unknown) => {
  console.error(getErrorMessage(error))
  process.exitCode = 2
})
