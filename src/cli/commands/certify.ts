import path from 'node:path'
import { plural } from '../../lib/plural.ts'
import { sha256 } from '../../node/system/files.ts'
import { loadLessons } from '../../course/lesson/load.ts'
import { asciiSlug } from '../../course/lesson/slug.ts'
import { getCourseTitle, type Achievement } from '../../grading/certify/achievements.ts'
import {
  buildAwardDetails,
  groupResultsByLearner,
  listMissingLessons,
  type Learner,
} from '../../grading/certify/awards.ts'
import { decideBadgeAction, type Candidate, type BadgeDecision } from '../../grading/certify/badge-decision.ts'
import {
  listFinishedAchievements,
  listOfferedAchievements,
  type OfferedAchievements,
} from '../../grading/certify/achievements-by-edition.ts'
import { matchBadgeHistories } from '../../grading/certify/badge-history.ts'
import { signAndRegisterBadge, writeBadge } from '../../grading/certify/issue.ts'
import { IssuerFolder } from '../../grading/certify/issuer-folder.ts'
import { holderName, nameKey } from '../../grading/certify/holder-names.ts'
import {
  describeLaterLessons,
  describeNearMisses,
  explainNotSigned,
  describeUnnamedLearners,
} from '../../grading/certify/outcome-text.ts'
import { nameLessonsAsGraded } from '../../grading/certify/lessons-as-graded.ts'
import { askPassphrase } from '../../grading/certify/passphrase.ts'
import { shortId, type RegisterEntry } from '../../grading/certify/register.ts'
import { readResults, type ClassResults } from '../../grading/certify/results-file.ts'
import { describeUnearnedBadges } from '../../grading/certify/unearned-badges.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { openCourse } from '../../node/find-lessons.ts'
import { printLine } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { warnOnce } from '../../node/warnings.ts'
import { lockOutput } from '../../node/output/lock.ts'

export interface CertifyCommand {
  issuer: string
  course: string
  title?: string
  out: string
  pass: number
  reissue?: string[]
  dryRun?: boolean
}

interface Planned {
  learner: Learner
  candidate: Candidate
  decision: BadgeDecision
}

/** `faultline certify RESULTS`: signs the badges that a class has earned. It is safe to run again. */
export async function certifyCommand(folder: string, options: CertifyCommand): Promise<number> {
  const { results, ungraded, similar, ...editions } = await readResults(folder)
  using _issuer = lockOutput(options.issuer)
  using _out = path.relative(options.issuer, options.out) === '' ? null : lockOutput(options.out)
  const issuer = await IssuerFolder.open(options.issuer)
  const graded = results.map(({ lesson }) => lesson)
  const offered = await readAchievements(options, issuer, graded, editions)
  const { achievements, later } = offered
  if (later.length > 0) printLine(escapeControlChars(describeLaterLessons(later)))
  const learners = groupResultsByLearner(results)
  const reissued = new Set((options.reissue ?? []).map((name) => findLearner(learners, name)))
  const terms = { pass: options.pass, conditions: issuer.settings.conditions }
  const planned: Planned[] = []
  const unnamed: { learner: string; looksLike: string }[] = []
  const unearned: string[] = []
  for (const [learner, history] of matchBadgeHistories(learners, issuer.register)) {
    unearned.push(...(await describeUnearnedBadges(learner, history, achievements, { ...terms, issuer })))
    const finished = listFinishedAchievements(
      offered,
      history,
      (one) => listMissingLessons(learner, one, options.pass, ungraded).length === 0,
    )
    if (finished.length === 0) continue
    const holder = holderName(learner)
    if ('looksLike' in holder) {
      unnamed.push({ learner: learner.learner, ...holder })
      continue
    }
    const who = { ...holder, email: emailOf(learner), history, reissue: reissued.has(learner) }
    for (const achievement of finished) {
      const candidate = { ...who, achievement, earned: buildAwardDetails(learner, achievement, terms) }
      planned.push({ learner, candidate, decision: decideBadgeAction(candidate, achievements, issuer.trusted) })
    }
  }
  await handOut(planned, issuer, folder, options)
  for (const { learner, candidate, decision } of planned) {
    const text = await explainNotSigned(learner.learner, candidate.achievement.name, decision)
    if (text !== '') printLine(escapeControlChars(text))
  }
  const signed = new Set(
    planned.filter(({ decision }) => decision.action === 'sign').map(({ learner }) => learner.learner),
  )
  for (const { lesson, learners: pair, share } of similar.filter((one) =>
    one.learners.some((name) => signed.has(name)),
  )) {
    printLine(
      escapeControlChars(
        `${pair.join(' and ')} have ${share}% of their code for ${lesson} in common. Compare them in the report.`,
      ),
    )
  }
  const hasBadge = (learner: Learner, { id }: Achievement): boolean =>
    planned.some((one) => one.learner === learner && one.candidate.achievement.id === id)
  for (const line of describeNearMisses(learners, achievements, options.pass, ungraded, hasBadge))
    printLine(escapeControlChars(line))
  if (planned.length + unnamed.length + unearned.length === 0)
    printLine('Nobody has earned a badge yet: a badge requires every lesson of a part.')
  if (unnamed.length > 0) warnOnce(escapeControlChars(describeUnnamedLearners(unnamed)))
  for (const text of unearned) warnOnce(escapeControlChars(text))
  return unnamed.length + unearned.length > 0 || planned.some(({ decision }) => decision.action === 'misnamed')
    ? FAILED
    : OK
}

async function readAchievements(
  { course, title }: CertifyCommand,
  issuer: IssuerFolder,
  graded: string[],
  { edition, lessonEditions }: Pick<ClassResults, 'edition' | 'lessonEditions'>,
): Promise<OfferedAchievements> {
  const loaded = await loadLessons(openCourse(course).folder)
  const lessons = nameLessonsAsGraded(loaded, lessonEditions)
  const wayOut = 'Pass the folder that contains lessons/: --course COURSE.'
  if (lessons.length === 0) throw new UsageError(`${course} contains no lessons. ${wayOut}`)
  const problems = loaded[0]!.fatal.filter(({ file }) => file.endsWith('course.yaml'))
  if (problems.length > 0) {
    throw new UsageError(
      'course.yaml cannot be used:',
      problems.map((one) => ({ ...one, file: 'course.yaml' })),
    )
  }
  const unknown = [...new Set(graded)].filter((id) => !lessons.some((lesson) => lesson.id === id))
  if (unknown.length > 0) {
    warnOnce(
      escapeControlChars(
        `The course in ${course} has no lesson ${unknown.join(', ')}, ` + `so these results earn no badge. ${wayOut}`,
      ),
    )
  }
  const name = title ?? getCourseTitle(lessons)
  if (name === '') {
    printLine(
      'The course has no title, so its certificates cannot name it. Add `title` to lessons/course.yaml, ' +
        'or use --title.',
    )
  }
  return listOfferedAchievements(edition, name, lessons, issuer.settings.url)
}

/** Addresses are hashed in lower case, which is how other services look them up. */
function emailOf({ learner, person }: Learner): string | undefined {
  const email = person?.email?.trim().toLowerCase() || undefined
  if (email === undefined || /^[^\s@]+@[^\s@]+$/.test(email)) return email
  warnOnce(
    escapeControlChars(
      `${learner}: "${email}" is not an email address, so their badges omit it. Correct it, ` + 'and grade again.',
    ),
  )
  return undefined
}

function findLearner(learners: readonly Learner[], name: string): Learner {
  const exact = learners.filter(
    ({ learner, person }) => learner === name || person?.email?.toLowerCase() === name.toLowerCase(),
  )
  const found = exact.length > 0 ? exact : learners.filter(({ learner }) => nameKey(learner) === nameKey(name))
  if (found.length === 1) return found[0]!
  throw new UsageError(
    escapeControlChars(
      found.length === 0
        ? `--reissue: the results have no learner "${name}". Use the name as in results.csv, or the email address.`
        : `--reissue: "${name}" could be ${found.map(({ learner }) => `"${learner}"`).join(' or ')}. Use one of these.`,
    ),
  )
}

async function handOut(
  planned: readonly Planned[],
  issuer: IssuerFolder,
  results: string,
  { out, dryRun }: CertifyCommand,
): Promise<void> {
  const due = planned.flatMap(({ decision, ...one }) =>
    decision.action === 'sign' || decision.action === 'keep' ? [{ ...one, decision }] : [],
  )
  if (due.length === 0) return
  const placeOf = ({ learner: { learner }, candidate }: Planned): string =>
    path.join(
      out,
      `${asciiSlug(learner) || 'learner'}-${sha256(learner).slice(0, 6)}`,
      shortId(candidate.achievement.id),
    )
  if (!dryRun) {
    const sign = await issuer.signer(await askPassphrase('Passphrase of the signing key'))
    const entries: RegisterEntry[] = []
    for (const { learner, candidate, decision } of due) {
      entries.push(
        decision.action === 'keep'
          ? decision.kept.entry
          : await signAndRegisterBadge(issuer, sign, learner, candidate, decision.replaces),
      )
    }
    // The register is saved first: a badge that it lacks could never be revoked.
    await issuer.save(sign, new Date())
    for (const [i, one] of due.entries()) await writeBadge(placeOf(one), entries[i]!, issuer, results)
  }
  for (const one of due) {
    const {
      candidate: { name, achievement },
      decision,
    } = one
    const note = decision.action === 'sign' ? decision.note : 'issued before'
    printLine(escapeControlChars(`${name}: ${achievement.name} (${note})${dryRun ? '' : `  ${placeOf(one)}.html`}`))
  }
  const signed = due.filter(({ decision }) => decision.action === 'sign').length
  const total = `${plural(due.length, 'badge')}: ${signed} new, ${due.length - signed} issued before.`
  const next =
    `Upload ${path.join(issuer.dir, 'public')} to ${issuer.settings.url} so that the QR codes work, ` +
    'then give each learner their folder.'
  printLine(`${total} ${dryRun ? 'This was a dry run: nothing was signed or written.' : next}`)
}
