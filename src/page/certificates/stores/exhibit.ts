import type { LessonInEdition } from '../../../contract/lesson.ts'
import { gradedFiles } from '../../../contract/learner-files.ts'
import { SITTING_FILE, sittingRecordSchema, type SittingRecord } from '../../../contract/sitting.ts'
import { detectVariant } from '../../../contract/lesson-variants.ts'
import type { Work } from '../../../course/certify/self-study/evidence.ts'
import { findLessonEditions } from '../../../course/editions/find-edition.ts'
import { getDeployTarget } from '../../../course/sitting/action-text.ts'
import { isSitting, type Plan } from '../../../course/sitting/plan.ts'
import { redrawSitting } from '../../../course/sitting/redraw.ts'
import { getDeployedEdits, findSittingFlaw, withScript } from '../../../course/sitting/rules.ts'
import { applyEdits, getFileText, type Files, type Lesson, type TimedCommand } from '../../shared/stores/contract.ts'
import type { VerifierPorts, LabPorts } from '../../lab/stores/ports.ts'
import { listDeployments } from '../../sittings/stores/deployments.ts'
import type { Deployment } from '../../sittings/stores/state.ts'
import type { Finding } from './claims.ts'

export type Change = Deployment['changes'][number] & { isGraded?: boolean }

/** A piece of work beside this site's own copy of its lesson. */
export type Exhibit = {
  work: Work
  /** In the edition by which the work is graded. */
  lesson: LessonInEdition
  /** The work names that edition, only fits its files, or was done on one that the site lacks. */
  match: 'named' | 'fits' | 'missing'
  isCurrent: boolean
} & (
  | {
      kind: 'lesson'
      files: Files
      changes: Change[]
      /** The work beside the other editions that it fits. */
      alternatives: Exhibit[]
    }
  | { kind: 'sitting'; record: SittingRecord; plan: Plan; deployments: Deployment[]; others: TimedCommand[] }
  /** A sitting that cannot be replayed. */
  | { kind: 'flawed'; finding: Finding }
)

export type ExhibitPorts = Pick<LabPorts, 'links' | 'earlierEditions'> & {
  verifier: Pick<VerifierPorts, 'loadLesson'>
}

/** Files in all deployments of a sitting. Two hours of work have about a hundred. */
const MAX_DEPLOYED_FILES = 5000

/** Loads the lesson that the work names, in the variant and edition that it was done on. */
export async function loadExhibit(work: Work, ports: ExhibitPorts): Promise<Exhibit> {
  const { computeFilesDigest } = await ports.links()
  const fits = ({ start, checks }: Lesson): boolean => computeFilesDigest({ ...start, ...checks }) === work.version
  const current = await ports.verifier.loadLesson(work.id, async (variants) =>
    variants.some(fits) ? variants.findIndex(fits) : detectVariant(variants, applyEdits({}, work.edits)),
  )
  const record = isSitting(current) ? recordIn(work) : undefined
  const edition = record ? record.versions?.edition : work.edition
  const isCurrent = edition !== undefined && edition === current.edition
  const earlier = isCurrent
    ? []
    : [...((await ports.earlierEditions?.(current)) ?? []), ...(await beforeSplit(current, ports))]
  if (isSitting(current)) return sittingIn(work, record, [current, ...earlier])

  const beside = (lesson: LessonInEdition, match: Exhibit['match'], alternatives: Exhibit[] = []): Exhibit => {
    const files = applyEdits(lesson.start, work.edits)
    const putBack = new Set(gradedFiles(lesson, files).putBack)
    const changes = Object.entries(work.edits).map(([path, after]) => ({
      path,
      before: Object.hasOwn(lesson.start, path) ? lesson.start[path]! : null,
      after,
      isGraded: !putBack.has(path),
    }))
    return {
      kind: 'lesson',
      work,
      lesson,
      match,
      isCurrent: lesson.edition === current.edition,
      files,
      changes,
      alternatives,
    }
  }
  const [found, ...others] = findLessonEditions({ edition, fits }, [current, ...earlier])
  if (found === undefined) return beside(current, 'missing')
  return beside(
    found,
    found.edition === edition ? 'named' : 'fits',
    others.map((other) => beside(other, 'fits')),
  )
}

/** [D24] The editions of a lesson's first half in which it was still whole, and those of that half's own first half. */
async function beforeSplit(
  { splitFrom, movedCheck, title, summary }: Lesson,
  ports: ExhibitPorts,
): Promise<LessonInEdition[]> {
  if (splitFrom === undefined || movedCheck === undefined) return []
  const first = await ports.verifier.loadLesson(splitFrom, async () => 0)
  const earlier = [...((await ports.earlierEditions?.(first)) ?? []), ...(await beforeSplit(first, ports))]
  return earlier
    .filter(({ checks }) => Object.values(checks).some((text) => text.includes(`def ${movedCheck}(`)))
    .map((whole) => ({ ...whole, title, summary }))
}

function sittingIn(work: Work, record: SittingRecord | undefined, editions: LessonInEdition[]): Exhibit {
  const current = editions[0]!
  const flawed = (isCertain: boolean, reason: string): Exhibit => ({
    ...{ kind: 'flawed', work, lesson: current, isCurrent: true },
    match: isCertain ? 'named' : 'missing',
    finding: { outcome: isCertain ? 'refused' : 'unrepeated', reason },
  })
  if (record === undefined) return flawed(true, 'The sitting is missing or damaged.')
  if (record.lesson !== current.id || record.day !== undefined)
    return flawed(true, 'This sitting is for a different lesson.')
  if (current.sitting!.tasks.length === 0)
    return flawed(
      false,
      'This school keeps the exam’s tasks on its server. Verify the certificate on the site that made it.',
    )
  const isNamed = editions.some(({ edition }) => edition !== undefined && edition === record.versions?.edition)
  const drawn = redrawSitting(record, editions)
  if (drawn === undefined)
    return flawed(
      isNamed,
      isNamed
        ? 'The sitting’s tasks are not the ones that its seed generates, so the file may have been edited.'
        : 'The sitting was taken under another edition of this lesson, which this site does not have.',
    )
  const { lesson, plan } = drawn
  const flaw = findSittingFlaw(record, plan)
  if (flaw !== '') return flawed(isNamed, `The sitting breaks the rules: ${flaw.slice(0, 300)}`.replace(/\.?$/, '.'))
  const deployed = record.commands.flatMap(({ command }) => Object.keys(getDeployedEdits(command)))
  if (deployed.length > MAX_DEPLOYED_FILES)
    return flawed(false, 'The sitting deploys more files than this page can show.')
  const found = { work, lesson, match: isNamed ? 'named' : 'fits', isCurrent: lesson === current } as const
  return { kind: 'sitting', ...found, record, plan, ...actionsIn(record, plan) }
}

function recordIn({ edits }: Work): SittingRecord | undefined {
  try {
    return sittingRecordSchema.safeParse(JSON.parse(getFileText(applyEdits({}, edits), SITTING_FILE) ?? '')).data
  } catch {
    return undefined
  }
}

/** The candidate's deployments, oldest first, and what else they did. */
function actionsIn({ commands }: SittingRecord, plan: Plan): { deployments: Deployment[]; others: TimedCommand[] } {
  const all = withScript(commands, plan).map((one, seq) => ({ ...one, seq, isOwn: !plan.script.includes(one) }))
  const found = listDeployments(plan.platform, {
    actions: all.filter(({ isOwn }) => isOwn),
    deployments: all.filter(({ isOwn }) => !isOwn),
  })
  return {
    deployments: found.filter(({ isOwn }) => isOwn).reverse(),
    others: commands.filter(({ command }) => getDeployTarget(command) === null),
  }
}
