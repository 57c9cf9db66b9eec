import { computeFileEdits, type Lesson, type Verdict } from './contract.ts'
import type { ProjectFiles } from './files.ts'
import type { PassedWork, StorePorts } from './ports.ts'

/** Records the learner's work when every check has passed. */
export async function capturePassedWork(
  lesson: Lesson,
  files: ProjectFiles,
  { results }: Verdict,
  ports: Pick<StorePorts, 'links'>,
): Promise<PassedWork> {
  const { computeFilesDigest, sandbox } = await ports.links()
  const checks = results.map(({ id, title, seed, points, hash }) => ({ id, title, seed, points, hash }))
  return {
    edits: computeFileEdits(lesson.start, files),
    version: computeFilesDigest({ ...lesson.start, ...lesson.checks }),
    sandbox,
    checks,
  }
}
