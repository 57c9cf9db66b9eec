import { randomUUID } from 'node:crypto'
import type { Grade } from '../../src/grading/grader.ts'
import type { Files } from '../../src/contract/files.ts'
import { selectServiceFiles } from '../../src/contract/folder.ts'
import type { Verdict } from '../../src/contract/grade.ts'
import type { Lesson } from '../../src/contract/lesson.ts'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { createChecks } from '../../src/page/lab/stores/checks.ts'
import type { Submission } from './class.ts'

/**
 * Checks a learner's files with the page's own code, as if they had pressed Check. The sandbox is that of the command
 * line.
 */
export async function checkAsInPage(lesson: Lesson, files: Files, runtime: SandboxRuntime): Promise<Verdict | string> {
  const checks = createChecks(
    { lesson, files: () => files, checks: () => lesson.checks, onVerdict: () => {} },
    {
      runtime,
      readLab,
      loadWorld: async () => undefined,
      newId: randomUUID,
      timers: { after: () => () => {} },
    },
  )
  await checks.store.getState().run()
  const { verdict, failure, status } = checks.store.getState()
  checks.dispose()
  return verdict ?? failure?.detail ?? status
}

/** Returns a submission as the page would open it; null if it can only exist as an archive. */
export function filesInPage({ files }: Submission): Files | null {
  const texts = Object.entries(files).filter((entry): entry is [string, string] => typeof entry[1] === 'string')
  return texts.length === 0
    ? null
    : selectServiceFiles(Object.fromEntries(texts.map(([path, text]) => [path.slice(path.indexOf('/') + 1), text])))
}

/**
 * Describes any difference between the results of the page and of the command line on the lesson's seeds. Only the
 * command line also runs checks on unseen data.
 */
export function disagreement({ seeds }: Lesson, page: Verdict | string, grade: Grade): string | null {
  const saidBy = (
    results: readonly Pick<Verdict['results'][number], 'id' | 'seed' | 'outcome' | 'message' | 'hint' | 'hash'>[],
  ): string[] =>
    results.map(({ id, seed, outcome, message, hint, hash }) =>
      JSON.stringify({ id, seed, outcome, message, hint, hash }),
    )
  const results = typeof page === 'string' ? [] : page.results
  const [inPage, graded] = [saidBy(results), saidBy(grade.checks.filter(({ seed }) => seeds.includes(seed)))]
  const other = inPage.findIndex((line, i) => line !== graded[i])
  if (other < 0 && inPage.length === graded.length) return null
  return `the page says ${inPage[other] ?? (typeof page === 'string' ? page : page.error)}, the command line ${graded[Math.max(other, 0)] ?? grade.problem}`
}
