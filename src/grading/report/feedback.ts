import path from 'node:path'
import { gzipSync } from 'fflate'
import { packTar } from 'modern-tar'
import { failureLines } from '../../contract/failure-text.ts'
import { slug } from '../../course/lesson/slug.ts'
import { createZip } from '../../node/archive/zip.ts'
import type { GroupLookup } from '../groups.ts'
import { formatOwnerLabel } from '../intake/owner-from-file-name.ts'
import type { Upload } from '../intake/uploads.ts'
import { summariseGradedChecks } from '../results.ts'
import type { Delivery, Learner } from '../roster/match-uploads.ts'
import { learnerPage } from './learner.ts'
import { byLearner, toLearnerFileName, type LearnerResults, type Report } from './report.ts'

export const FEEDBACK_FILE = /^feedback(-[a-z0-9-]+)?\.zip$/
const PAGE = 'feedback.html'
const FOR_PARTNERS = 'feedback-group-members.zip'

/** [GR7] Makes a zip for each download, with each learner's feedback under the name by which the platform knows it. */
export async function feedbackZips(
  report: Report,
  learners: readonly Learner[],
  groups: GroupLookup,
): Promise<Record<string, Uint8Array>> {
  const zips = new Map<string, Record<string, string | Uint8Array>>()
  const results = new Map(byLearner(report.results).map((own) => [own.name, own]))
  for (const { name, submissions } of learners) {
    // A platform takes feedback for each submission. Without one, a learner gets one page for each download.
    const keyOf = ({ uploads: [upload] }: Delivery): string =>
      `${upload!.download.name}/${upload!.owner.platform === '' ? '' : formatOwnerLabel(upload!.owner)}`
    for (const together of Map.groupBy(submissions, keyOf).values()) {
      const own = only(results.get(name)!, lessonsIn(together))
      const uploads = together.flatMap((submission) => submission.uploads)
      const zip = `${['feedback', slug(uploads[0]!.download.name)].filter((part) => part !== '').join('-')}.zip`
      zips.set(zip, Object.assign(zips.get(zip) ?? {}, await filesFor(uploads, own, report)))
    }
  }
  // [GR13] A platform takes no feedback for somebody who has uploaded nothing, so theirs has a zip of its own.
  for (const { name, submissions } of learners) {
    const [own, uploaded] = [results.get(name)!, lessonsIn(submissions)]
    const shared = own.standings.map(({ lesson }) => lesson).filter((id) => groups.of(name, id) && !uploaded.has(id))
    if (shared.length === 0) continue
    const page = learnerPage(report, only(own, new Set(shared)), true)
    zips.set(
      FOR_PARTNERS,
      Object.assign(zips.get(FOR_PARTNERS) ?? {}, { [`${toLearnerFileName(name)}/${PAGE}`]: page }),
    )
  }
  return Object.fromEntries([...zips].map(([name, files]) => [name, createZip(files)]))
}

const lessonsIn = (submissions: readonly Delivery[]): Set<string> =>
  new Set(submissions.flatMap(({ found, rejected }) => [...found, ...rejected].map(({ lesson }) => lesson)))

function only({ name, standings, ungraded, excused }: LearnerResults, lessons: ReadonlySet<string>): LearnerResults {
  const isIn = ({ lesson }: { lesson: string }): boolean => lessons.has(lesson)
  return {
    name,
    standings: standings.filter(isIn),
    ungraded: ungraded.filter(isIn),
    excused: excused.filter(isIn),
    missing: [],
  }
}

async function filesFor(
  uploads: readonly Upload[],
  own: LearnerResults,
  report: Report,
): Promise<Record<string, string | Uint8Array>> {
  const { owner } = uploads[0]!
  const page = learnerPage(report, own, true)
  // Source: Moodle, mod/assign/feedback/file/importziplib.php
  if (owner.platform === 'moodle') return { [`${formatOwnerLabel(owner)}_assignsubmission_file/${PAGE}`]: page }
  const files = uploads.filter(({ attachment }) => attachment !== undefined)
  const upload =
    files.findLast(({ original }) => /\.zip$/i.test(original)) ??
    files.find(({ original }) => /\.(py|tar|tgz|tar\.gz)$/i.test(original)) ??
    files[0]
  if (!upload) return { [`${toLearnerFileName(own.name)}/${PAGE}`]: page }
  // Canvas shows the feedback under the name of the learner's upload, so it has to be a file of the same kind.
  // Source: canvas-lms, infer_comment_context_from_filename
  return { [path.basename(upload.path)]: await asKindOf(upload.original, page, own) }
}

async function asKindOf(name: string, page: string, own: LearnerResults): Promise<string | Uint8Array> {
  if (/\.zip$/i.test(name)) return createZip({ [PAGE]: page })
  if (/\.html?$/i.test(name)) return page
  if (!/\.(tar|tgz|tar\.gz)$/i.test(name)) return textOf(own)
  const body = Buffer.from(page)
  const tar = await packTar([
    { header: { name: PAGE, size: body.length, mtime: new Date(Date.UTC(2026, 0, 2)) }, body },
  ])
  return /\.tar$/i.test(name) ? tar : gzipSync(tar, { mtime: 0 })
}

/** The feedback as comments, so that it does no harm in a file that is called main.py. */
function textOf({ standings, ungraded, excused }: LearnerResults): string {
  const lines = [
    ...standings.flatMap(({ lesson, points, pointsMax, comment, best }) => {
      const { checks = [], notStarted, problem = '' } = best?.grade ?? {}
      const failed = summariseGradedChecks(checks).filter(
        ({ passed, message }) => !passed && message !== notStarted?.message,
      )
      return [
        `${lesson}: ${points} of ${pointsMax} points${best?.late ? ' (late)' : ''}`,
        comment ?? '',
        problem,
        notStarted?.message ?? '',
        notStarted?.traceback ?? '',
        ...failed.flatMap((check) => [
          `Failed: ${check.hidden ? 'a hidden check' : check.title}`,
          ...failureLines(check).map((text) => `  ${text}`),
        ]),
      ]
    }),
    ...ungraded.map(({ problem }) => `Not graded: ${problem}`),
    ...excused.map(({ lesson, comment = '' }) => `${lesson}: excused. ${comment}`),
  ]
  return lines
    .filter((line) => line !== '')
    .flatMap((line) => line.split(/\r\n?|\n/))
    .map((line) => `# ${line}\n`)
    .join('')
}
