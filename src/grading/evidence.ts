import * as z from 'zod'
import { sha256 } from '../node/system/files.ts'
import { filesSchema, type Files } from '../contract/files.ts'
import { nameOfCheck, namesOfChecks } from '../contract/check-names.ts'
import type { Lesson } from '../contract/lesson.ts'
import { findLessonEditions } from '../course/editions/find-edition.ts'
import { UsageError } from '../contract/usage-error.ts'
import { readLock } from '../node/python-sources.ts'
import { courseVersion, faultlineVersion } from '../node/versions.ts'
import { loadGradedLessons } from './course.ts'
import { listEditions, loadEditionWorld } from './editions/in-edition.ts'
import { Grader, applyAllowedExtraTime, selectLessonVariant, type Grade } from './grader.ts'
import { NOTHING_WITHHELD } from './grading-yaml.ts'
import { WITHHELD_CHECKS } from '../contract/withheld.ts'

const versionsSchema = z.object({ faultline: z.string(), course: z.string() })
export type Versions = z.infer<typeof versionsSchema>

/** The evidence for a result. With it and the course, anybody can run the checks again. It has no withheld checks. */
const evidenceSchema = z.object({
  format: z.literal('faultline-evidence'),
  version: z.literal(1),
  lesson: z.string(),
  /** The id of the edition that graded it. A sitting names its own, and evidence of release 1.1 none. */
  edition: z.string().optional(),
  /** What the work was graded with. Early evidence lacks it. */
  versions: versionsSchema.optional(),
  /** A digest of the versions of the sandbox's packages. With others, the same program may write a different log. */
  sandbox: z.string(),
  files: filesSchema,
  checks: z.array(z.object({ id: z.string(), seed: z.int(), outcome: z.string(), hash: z.string() })),
})
type Evidence = z.infer<typeof evidenceSchema>

/** The same arguments give the same text. A badge names it by its SHA-256. */
export async function evidenceText(
  { id: lesson, edition, seeds }: Pick<Lesson, 'id' | 'edition' | 'seeds'>,
  files: Files,
  { checks, sitting }: Grade,
  versions?: Versions,
): Promise<string> {
  const known = checks
    .filter(({ id, seed }) => !id.startsWith(WITHHELD_CHECKS) && (sitting !== undefined || seeds.includes(seed)))
    .map(({ id, seed, outcome, hash }) => ({ id, seed, outcome, hash }))
  const evidence: Evidence = {
    format: 'faultline-evidence',
    version: 1,
    lesson,
    edition: sitting ? undefined : edition,
    versions: versions && { faultline: versions.faultline, course: versions.course },
    sandbox: sha256(await readLock()),
    files,
    checks: known,
  }
  return `${JSON.stringify(evidence)}\n`
}

/** Undoes what Git or an editor may do to evidence, such as new line endings. Returns null if the text is not JSON. */
export function normaliseEvidence(text: string): string | null {
  try {
    return `${JSON.stringify(JSON.parse(text))}\n`
  } catch {
    return null
  }
}

/** `repeated`: every check had the same outcome. `sameLogs`: and the same log, which an update may change. */
export interface Replay {
  repeated: boolean
  sameLogs: boolean
  message: string
}

/** Runs the checks of some evidence again. */
export async function replayEvidence(text: string, course: string): Promise<Replay> {
  const evidence = evidenceSchema.safeParse(JSON.parse(text)).data
  if (!evidence) {
    return { repeated: false, sameLogs: false, message: 'This evidence needs a newer version of Faultline.' }
  }
  const { lesson, checks } = evidence
  const failed = async (why: string): Promise<Replay> => ({
    repeated: false,
    sameLogs: false,
    message: `${lesson}: ${why.replace(/[.:]$/, '')}. ${await versionsText(evidence, course)}`,
  })
  const again = await gradeAgain(evidence, course)
  if (typeof again === 'string') return failed(again)
  if (again.checks.length === 0) return failed(`the checks could not run: ${again.problem}`)
  const pairs = checks.map((old) => ({
    old,
    now: again.checks.find(({ id, seed }) => id === old.id && seed === old.seed),
  }))
  const changes = new Set(
    pairs
      .filter(({ old, now }) => now?.outcome !== old.outcome)
      .map(({ old, now }) => `${old.id} (${old.outcome} then, ${now?.outcome ?? 'not run'} now)`),
  )
  if (changes.size > 0) return failed(`the outcome differs for ${[...changes].join(', ')}`)
  const [what, logs] = again.sitting ? ['the sitting was run', 'log'] : ['the checks were run', 'logs']
  const sameLogs = pairs.every(({ old, now }) => now?.hash === old.hash)
  const rest = sameLogs
    ? ` and the same ${logs}.`
    : `. Only the ${logs} changed. ${await versionsText(evidence, course)}`
  return { repeated: true, sameLogs, message: `${lesson}: ${what} again, with the same result${rest}` }
}

/** Returns the grade, or why there is none. */
async function gradeAgain({ lesson, edition, files, checks }: Evidence, course: string): Promise<Grade | string> {
  const grader = new Grader()
  try {
    const graded = (await (await loadGradedLessons(course, undefined)).with(NOTHING_WITHHELD)).get(lesson)
    if (!graded) return `the course in ${course} has no such lesson. Pass the right course with --course`
    // The issuer has signed the hash of this evidence, and with it any extra time.
    const variant = applyAllowedExtraTime(selectLessonVariant(graded, files), files, Infinity)
    const limits = { seconds: 300, ended: new AbortController().signal }
    if (variant.lesson.sitting) return await grader.grade(variant, files, '', limits)
    const names = new Set(checks.map(({ id }) => nameOfCheck(id)))
    const fits = (one: Lesson): boolean => namesOfChecks(one.checks).every((name) => names.has(name))
    const found = findLessonEditions({ edition, fits }, listEditions(variant))
    const isRepeated = (again: Grade): boolean =>
      checks.every((old) =>
        again.checks.some(({ id, seed, outcome }) => id === old.id && seed === old.seed && outcome === old.outcome),
      )
    let first: Grade | undefined
    for (const one of found.length > 0 ? found : [variant.lesson]) {
      const inEdition = { ...variant, lesson: one, seeds: one.seeds, world: await loadEditionWorld(variant, one) }
      const grade = await grader.grade(inEdition, files, '', limits)
      if (isRepeated(grade)) return grade
      first ??= grade
    }
    return first!
  } catch (error) {
    if (error instanceof UsageError) return error.message
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') {
      return `there is no course in ${course}. Pass its folder with --course`
    }
    throw error
  } finally {
    grader.dispose()
  }
}

/** Tells the reader what to install to get the same run. */
async function versionsText({ versions, sandbox }: Evidence, course: string): Promise<string> {
  if (!versions) {
    const packages = sandbox === sha256(await readLock()) ? '' : ", and the sandbox's packages have changed since"
    return `The evidence was made before Faultline recorded versions${packages}.`
  }
  const now = { faultline: await faultlineVersion(), course: await courseVersion(course).catch(() => 'unknown') }
  const named = (one: Versions): string => `Faultline ${one.faultline} and course version ${one.course}`
  return `It was graded with ${named(versions)}; you have ${named(now) === named(versions) ? 'the same' : named(now)}.`
}
