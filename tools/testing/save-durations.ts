/** `node tools/testing/save-durations.ts RESULTS`: takes the jobs' durations from the results of a complete run. */
import fs from 'node:fs'
import { fail } from '../../src/node/bootstrap/run.mjs'
import { DURATIONS, DURATIONS_FILE } from './durations.ts'
import { allJobs } from './jobs.ts'
import { readResults } from './results.ts'

const [file = ''] = process.argv.slice(2)
if (!fs.existsSync(file)) fail('Name the file that `npm run test:all -- --results FILE` has written.')
const results = readResults(file)
const durations = allJobs().map(({ name }) => {
  const result = results.get(name)
  return [name, result?.status === 'passed' ? Math.max(0.1, result.seconds) : DURATIONS[name]]
})
fs.writeFileSync(DURATIONS_FILE, `${JSON.stringify(Object.fromEntries(durations), null, 2)}\n`)
