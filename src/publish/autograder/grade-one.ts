import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { isIgnoredName } from '../../contract/folder.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { killOnExit } from '../../node/bootstrap/kill-on-exit.mjs'
import { withTemporaryFolder, writeFiles } from './folders.ts'
import { lessonPath, WITHHELD, type Manifest } from './manifest.ts'
import { NO_FILES, OUT_OF_MEMORY, parseGradeOutcome, type Outcome } from './outcome.ts'
import { DEFAULT_GRADING_SECONDS } from './time-limit.ts'
import { gradingYaml } from './withheld.ts'

const LEARNER = 'submission'
/** What the platforms keep in a learner's repository. */
const OF_THE_PLATFORM = new Set(['.github', '.classroom50.yaml'])

/**
 * [AG4] Grades a folder with `faultline grade`, as a class of one learner. `seed`: the one that the learner was given
 * for a drill or an exam.
 */
export function gradeOne(autograder: string, manifest: Manifest, submission: string, seed?: number): Promise<Outcome> {
  return withTemporaryFolder(async (temp) => {
    const folder = path.join(temp, 'class', LEARNER)
    fs.cpSync(submission, folder, {
      recursive: true,
      verbatimSymlinks: true,
      filter: (file) => !OF_THE_PLATFORM.has(path.relative(submission, file)) && !isIgnoredName(path.basename(file)),
    })
    if (fs.readdirSync(folder).length === 0) return { kind: 'unusable', problem: NO_FILES }
    if (fs.existsSync(path.join(autograder, WITHHELD))) {
      fs.cpSync(path.join(autograder, WITHHELD), path.join(temp, WITHHELD), { recursive: true })
    }
    const sittingSeeds = seed === undefined ? undefined : { [LEARNER]: seed }
    const grading = gradingYaml(manifest, sittingSeeds)
    writeFiles(path.join(temp, WITHHELD), { 'grading.yaml': grading })
    const problem = await runGrader(path.dirname(folder), [
      '--lesson',
      path.resolve(autograder, lessonPath(manifest)),
      '--withheld',
      path.join(temp, WITHHELD),
      // The build has tried the solution. It would use up the learner's time, and some autograders do not have it.
      '--no-proof',
      '--out',
      path.join(temp, 'out'),
      '--jobs',
      '1',
      '--seconds',
      String(DEFAULT_GRADING_SECONDS),
      '--random-runs',
      String(manifest.randomRuns),
    ]).catch(getErrorMessage)
    const results = path.join(temp, 'out', 'results.json')
    if (fs.existsSync(results)) return parseGradeOutcome(JSON.parse(fs.readFileSync(results, 'utf8')))
    return { kind: 'broken', problem }
  })
}

/** Runs `faultline grade` on a folder. Returns what went wrong, in case it has written no results. */
async function runGrader(cwd: string, options: string[]): Promise<string> {
  // Its output is captured: it may quote the learner, and GitHub reads commands from the log.
  const grader = spawn(process.execPath, [...process.execArgv, process.argv[1]!, 'grade', '.', ...options], {
    cwd,
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  killOnExit(grader)
  const [[, signal], stderr] = await Promise.all([once(grader, 'close'), text(grader.stderr)])
  return signal === 'SIGKILL' ? OUT_OF_MEMORY : stderr.trim()
}
