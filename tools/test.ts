import { fail } from '../src/node/bootstrap/run.mjs'
import { allJobs, named } from './testing/jobs.ts'
import { build } from './testing/prepare.ts'
import { conclude, durationText, slowestText } from './testing/print.ts'
import { runJobs } from './testing/run.ts'

/** `npm test`: builds, and runs the quick tests. `npm test -- node` runs one part, and `npm test -- build` none. */
try {
  const args = process.argv.slice(2)
  const parts = args.filter((name) => name !== 'build')
  const chosen = args.length > 0 && parts.length === 0 ? [] : named(allJobs(), parts)
  const jobs = chosen.filter(({ isQuick }) => isQuick)
  if (parts.length > 0 && jobs.length === 0)
    throw new Error(`These are not among the quick tests. Run: npm run test:all -- ${parts.join(' ')}`)
  if (args.includes('build')) await build(['tools/build.ts --local'])
  const result = await runJobs(jobs)
  if (args.length === 0) console.log(`\n${slowestText(result.outcomes)}\n\n${durationText(process.uptime())}`)
  conclude(result)
} catch (error) {
  fail(error)
}
