import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { LessonHost } from '../../authoring/lesson-host.ts'
import { proveLesson } from '../../authoring/prove-lesson.ts'
import type { VariantReport } from '../../authoring/variant-report.ts'
import { formatVariantLabel } from '../../authoring/variants.ts'
import { getFileText } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import type { ProofRow } from '../../contract/school-lessons.ts'
import { formatProblem, UsageError } from '../../contract/usage-error.ts'
import { normaliseLessonFiles } from '../../course/lesson/untrusted/read-folder.ts'
import { Grader, computeTimeoutSeconds, type GradedLesson, type GradeLimits } from '../../grading/grader.ts'
import { needsProof, proveWithheld } from '../../grading/withheld-proof.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'
import { LIMITS } from '../limits.ts'
import type { School } from '../school.ts'
import { gradedEdition } from './graded-edition.ts'
import type { ReadUpload, UploadToRead } from './read-upload.ts'
import { withFigures } from './with-figures.ts'

export interface ProofLimits extends GradeLimits {
  givesWay?: boolean
}

export type ProvedUpload = ReadUpload & { pointsMax: number }

export const failure = (name: string, summary: string, problems: string[]): ProofRow => ({
  name,
  ok: false,
  summary,
  problems,
})

/**
 * [SC101] Proves a folder as `faultline check --withheld` does, and tells `onRow` of each result. Returns null if any is
 * wrong. `added`: the lessons that the class has added. Throws if `limits.ended` ends it, or the machine fails.
 */
export async function proveLessonFolder(
  school: School,
  folder: LessonFolder,
  added: string[],
  limits: ProofLimits,
  onRow: (row: ProofRow) => void,
): Promise<ProvedUpload | null> {
  let isRight = true
  const tell = (row: ProofRow): void => {
    isRight &&= row.ok
    onRow(row)
  }
  const lessons = [...school.course.lessons.values()]
  const original = school.course.lessons.get(folder.id)?.lesson
  const { part } = original ?? lessons.at(-1)!.lesson
  const worlds = lessons.filter(({ world }) => world !== null).map(({ lesson }) => lesson.id)
  const corrects = original
    ? { hasGuards: original.guards !== undefined, machinesDiffer: original.machinesDiffer }
    : null
  const read = await readInThread({ folder, course: school.course.folder, worlds, added, part, corrects }, limits.ended)
  if ('problems' in read) {
    tell(failure('the folder', 'has problems', read.problems.map(formatProblem)))
    return null
  }
  const graded = gradedEdition(school, read.built, { id: folder.id, part, order: 0 })
  let { shown } = read
  await withHost(folder, read.loaded, graded, limits, async (host) => {
    await check(host, read.loaded, tell)
    if (isRight) shown = await withFigures(shown, read.loaded, host)
  })
  const pointsMax = isRight ? await checkWithheld(graded, limits, tell) : 0
  return isRight ? { ...read, shown, pointsMax } : null
}

async function readInThread(
  upload: UploadToRead,
  ended: AbortSignal,
): Promise<ReadUpload | { problems: SourceProblem[] }> {
  const worker = new Worker(new URL('./reader-worker.ts', import.meta.url), {
    workerData: upload,
    resourceLimits: { maxOldGenerationSizeMb: 1024 },
  })
  const late = AbortSignal.timeout(LIMITS.secondsToRead * 1000)
  try {
    return (await once(worker, 'message', { signal: AbortSignal.any([ended, late]) }))[0] as ReadUpload
  } catch (error) {
    ended.throwIfAborted()
    const message = `it could not be read: ${late.aborted ? `reading took over ${LIMITS.secondsToRead} s` : getErrorMessage(error)}`
    const help = 'Look for a very large diagram or block of code.'
    return { problems: [{ file: 'lesson.md', line: 1, key: '', message, help }] }
  } finally {
    await worker.terminate()
  }
}

async function withHost(
  folder: LessonFolder,
  loaded: LoadedLesson,
  graded: GradedLesson,
  limits: ProofLimits,
  use: (host: LessonHost) => Promise<void>,
): Promise<void> {
  const givesWay = limits.givesWay ?? false
  const pool = new SandboxPool(1, (onMemory) => createProcessRuntime({ onMemory, givesWay }))
  const stop = (): void => pool.dispose()
  limits.ended.addEventListener('abort', stop)
  const files = normaliseLessonFiles(folder.files)
  const unchanging = () => Promise.reject(new Error('a proof changes no file'))
  const host: LessonHost = {
    id: folder.id,
    world: graded.world,
    pathOf: (file) => file,
    read: async (file) => getFileText(files, file) ?? '',
    readAll: async () => files,
    write: unchanging,
    remove: unchanging,
    load: async () => loaded,
    withPackages: graded.withPackages!,
    inSandbox: (task) =>
      pool.run((runtime) => inTime(task(runtime), { ...limits, seconds: computeTimeoutSeconds(graded, limits) }, stop)),
  }
  try {
    limits.ended.throwIfAborted()
    await use(host)
  } finally {
    limits.ended.removeEventListener('abort', stop)
    stop()
  }
  limits.ended.throwIfAborted()
}

async function check(host: LessonHost, loaded: LoadedLesson, tell: (row: ProofRow) => void): Promise<void> {
  let suffix = ''
  const report = ({ ok, summary, problems, ...variant }: VariantReport): void =>
    tell({ name: formatVariantLabel(variant) + (variant.kind === 'review' ? '' : suffix), ok, summary, problems })
  try {
    await proveLesson(host, loaded, {}, { variant: report, drawn: (_values, i) => (suffix = `, variant ${i + 1}`) })
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    tell(failure('the folder', error.message, error.problems.map(formatProblem)))
  }
}

/** Learners' work is stopped after as long, so the rest need not be tried: `stop` ends the whole proof. */
async function inTime<T>(running: Promise<T>, { seconds, ended }: GradeLimits, stop: () => void): Promise<T> {
  const late = Promise.withResolvers<T>()
  const end = (): void => {
    late.reject(new Error(`the checks were stopped after ${seconds} s, so the lesson could not be tested`))
    stop()
  }
  const timer = setTimeout(end, seconds * 1000)
  ended.addEventListener('abort', end)
  try {
    return await Promise.race([running, late.promise])
  } finally {
    clearTimeout(timer)
    ended.removeEventListener('abort', end)
  }
}

/** Returns the lesson's maximum. */
async function checkWithheld(whole: GradedLesson, limits: ProofLimits, tell: (row: ProofRow) => void): Promise<number> {
  if (!needsProof(whole)) return whole.lesson.points
  const [grader, maxima] = [new Grader(limits), [] as number[]]
  try {
    for (const [i, graded] of (whole.variants ?? [whole]).entries()) {
      const { pointsMax, failures, isTransient } = await proveWithheld(grader, graded, limits)
      if (isTransient) throw new Error(failures[0])
      const name = `solution, withheld${i === 0 ? '' : `, variant ${i + 1}`}`
      const summary = `passes the withheld checks and seeds too, ${pointsMax} points in all`
      tell(failures.length > 0 ? failure(name, 'does not pass', failures) : { name, ok: true, summary, problems: [] })
      maxima.push(pointsMax ?? 0)
    }
  } finally {
    grader.dispose()
  }
  return maxima[0]!
}
