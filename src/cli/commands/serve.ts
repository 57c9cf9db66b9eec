import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { defaultJobs } from '../../grading/grade-in-parallel.ts'
import { untilInterrupted } from '../../node/interrupt.ts'
import { plural } from '../../lib/plural.ts'
import { loadLessonsCached } from '../../publish/rebuild/cached-lessons.ts'
import { settleAttempts } from '../../school/attempts/timed-attempt.ts'
import { backUpBefore, backUpDaily } from '../../school/backup/automatic.ts'
import { repeatDeletions, saveDeletions } from '../../school/backup/deletions.ts'
import type { Db } from '../../school/database/tables.ts'
import { ownerLink } from '../../school/classes/invitations.ts'
import { DEFENCES } from '../../school/defences/end.ts'
import { refreshAllDraws } from '../../school/defences/refresh-draws.ts'
import { EXAMS } from '../../school/exams/end-sitting.ts'
import { MINUTE } from '../../school/limits.ts'
import { startPassback } from '../../school/lti/passback.ts'
import {
  resolveDatabaseLocation,
  databaseUrl,
  getEmbeddedDatabasePath,
  lockDataFolder,
} from '../../school/ops/data-folder.ts'
import { createLog } from '../../school/ops/log.ts'
import { queueDueScores } from '../../school/lti/score-queue.ts'
import { startPeriodicTask } from '../../school/ops/periodic-task.ts'
import { claimCourse, CONFIRM_MS, courseDigest, isServed } from '../../school/ops/served-course.ts'
import { openSchool, readSchoolCourse, type School } from '../../school/school.ts'
import { listen } from '../../school/server.ts'
import { buildSchoolSite } from '../../school/site.ts'
import { startGrading } from '../../school/submissions/grading.ts'
import { requeueOrphans } from '../../school/submissions/orphans.ts'
import { applyChange } from '../../school/course/change.ts'
import { applyUpgrade } from '../../school/upgrades/from-1-1.ts'
import { finishUpgrades } from '../../school/upgrades/run.ts'
import { warmGradeCache } from '../../school/teaching/warm-grade-cache.ts'
import { announceChange, requireAgreement, tryCourse } from './serve-change.ts'

export interface WorkerCommand {
  withheld?: string
  jobs?: number
  seconds: number
  randomRuns: number
}

export interface ServeCommand extends WorkerCommand {
  data: string
  port: number
  host: string
  url?: string
  solutions?: boolean
  ownerLink?: boolean
  trustProxy?: number
  metricsPort?: number
  backups?: string
  renamed?: string[]
  dryRun?: boolean
  agree?: string
}

const say = (text: string): void => void process.stderr.write(`${text}\n`)

const DIFFERS = 'a different course, withheld folder, --random-runs or version of Faultline'

/** `faultline serve COURSE`: runs a school. Its log goes to stdout as JSON lines, and what is for people to stderr. */
export async function serveCommand(folder: string, options: ServeCommand): Promise<number> {
  // [SC60] Left to itself, V8 lets hundreds of megabytes of garbage pile up while a large class is read or backed up.
  setFlagsFromString('--heap-growing-percent=50')
  setFlagsFromString('--semi-space-growth-factor=1')
  // By default, V8 spends longer optimising the embedded database's start than that start takes. What a class keeps
  // busy is still optimised, within its first seconds.
  setFlagsFromString('--wasm-tiering-budget=400000000')
  const { data, backups = path.join(data, 'backups'), jobs = defaultJobs() } = options
  if (jobs === 0 && databaseUrl() === undefined)
    throw new UsageError('with --jobs 0, nothing would be graded: workers cannot reach the embedded database.')
  if (options.dryRun && databaseUrl() === undefined && !fs.existsSync(getEmbeddedDatabasePath(data)))
    throw new UsageError(`${data} contains no school to compare the course with. Pass its folder with --data.`)
  const course = await readSchoolCourse(folder, options.withheld, loadLessonsCached)
  await using running = new AsyncDisposableStack()
  // On PostgreSQL, a dry run needs no folder, so the school can go on running.
  if (!options.dryRun || databaseUrl() === undefined)
    running.defer(lockDataFolder(data, 'Stop it first, or choose another folder with --data.'))
  const log = createLog()
  const [place, given] = [resolveDatabaseLocation(data), { course, log, now: Date.now }]
  if (options.dryRun) return await tryCourse(place, given, options, say)
  let isBackedUp = false
  async function backUp(what: 'upgrade' | 'change', db: Db): Promise<void> {
    if (!isBackedUp) say(await backUpBefore(what, db, backups, Date.now()))
    isBackedUp = true
  }
  const school = await openSchool(place, given, { beforeUpgrade: (db) => backUp('upgrade', db), say })
  running.defer(() => school.close())
  const { change, upgrade, isSerious, code } = await announceChange(school, options, say)
  if (isSerious) await requireAgreement(code, options.agree)
  const site = await buildSchoolSite(folder, data, { solutions: options.solutions ?? false, local: !options.url }, say)
  running.defer(await serveCourse(school, courseDigest(course, options.randomRuns)))
  if (isSerious) await backUp('change', school.db)
  if (upgrade) await applyUpgrade(school, upgrade)
  await applyChange(school, change)
  await finishUpgrades(school, say)
  const deleted = await repeatDeletions(school)
  if (deleted > 0) say(`The restored backup had ${plural(deleted, 'deleted account')}, now deleted again.`)
  // [SC59] Nothing is about to change, so a full disk for backups is no reason to keep a class out.
  await backUpDaily(school, backups).catch((error: unknown) => say(`warning: ${getErrorMessage(error)}`))
  running.defer(startPeriodicTask(10 * MINUTE, log, 'the backup', () => backUpDaily(school, backups)))
  running.defer(startPeriodicTask(MINUTE, log, 'listing deleted accounts', () => saveDeletions(school, backups)))
  running.defer(() =>
    saveDeletions(school, backups).catch((err: unknown) => log.warn({ err }, 'listing deleted accounts failed')),
  )
  await requeueOrphans(school)
  running.defer(startPeriodicTask(MINUTE, log, 'the search for stranded submissions', () => requeueOrphans(school)))
  running.defer(startPeriodicTask(MINUTE, log, 'the scores that deadlines change', () => queueDueScores(school)))
  // A candidate may never come back to a sitting.
  running.defer(startPeriodicTask(MINUTE / 4, log, 'ending overdue sittings', () => settleAttempts(EXAMS, school)))
  running.defer(startPeriodicTask(MINUTE / 4, log, 'ending overdue defences', () => settleAttempts(DEFENCES, school)))
  running.defer(startPeriodicTask(MINUTE, log, 'drawing defences', () => refreshAllDraws(school)))
  running.defer(await warmGradeCache(school, data))

  // Until here, a signal ends the process at once, which is as safe as a crash.
  const interrupted = untilInterrupted()
  if (jobs > 0) running.defer(await startGrading(school, { ...options, jobs, givesWay: true }))
  running.defer(await startPassback(school))
  const server = await listen(school, { ...options, origin: options.url, site: [site] })
  running.defer(() => server.close())
  const link = await ownerLink(school, server.origin, options.ownerLink)
  if (server.metricsPort !== undefined) say(`Metrics are at /metrics on port ${server.metricsPort}`)
  say(`The school is at ${server.origin}`)
  if (link !== null) say(`To become its owner, open this link. It works only once:\n\n  ${link}\n`)
  await interrupted
  log.info('stopping')
  return OK
}

/** [SC52] Waits until no server with another course runs, and then keeps such servers out. Returns how to stop. */
async function serveCourse({ db, log }: School, digest: string): Promise<() => Promise<void>> {
  const claim = () => claimCourse(db, digest, databaseUrl() === undefined)
  if (!(await claim())) {
    say(`A server with ${DIFFERS} is using this database. This server will start 15 s after that one stops.`)
    while (!(await claim())) await pause(CONFIRM_MS)
  }
  return startPeriodicTask(CONFIRM_MS, log, 'confirming the course', async () => {
    if (!(await claim())) throw new Error(`a server with ${DIFFERS} has taken over. Stop one of the two.`)
  })
}

/** `faultline worker COURSE`: grades the submissions of a school on PostgreSQL. */
export async function workerCommand(folder: string, options: WorkerCommand): Promise<number> {
  const url = databaseUrl()
  if (url === undefined)
    throw new UsageError('a worker needs the school’s PostgreSQL database. Set DATABASE_URL as for `faultline serve`.')
  const course = await readSchoolCourse(folder, options.withheld)
  await using running = new AsyncDisposableStack()
  const log = createLog()
  const school = await openSchool({ url }, { course, log, now: Date.now }, { ifOutdated: 'wait' })
  running.defer(() => school.close())
  const interrupted = untilInterrupted()
  const [digest, jobs] = [courseDigest(course, options.randomRuns), options.jobs ?? defaultJobs()]

  // [SC52] The server's course can change at any time.
  let stopGrading: (() => Promise<void>) | undefined
  let wasServed: boolean | undefined
  async function follow(): Promise<void> {
    const isSame = await isServed(school.db, digest)
    if (isSame === wasServed) return
    await stopGrading?.()
    stopGrading = isSame ? await startGrading(school, { ...options, jobs, givesWay: true }) : undefined
    wasServed = isSame
    if (isSame) log.info('waiting for submissions')
    else
      log.warn(
        `the server has ${DIFFERS}. This worker grades nothing until they match. Unless the server is still starting, restart one of them.`,
      )
  }
  running.defer(() => stopGrading?.())
  await follow()
  running.defer(startPeriodicTask(CONFIRM_MS, log, 'comparing the course', follow))
  await interrupted
  log.info('stopping')
  return OK
}
