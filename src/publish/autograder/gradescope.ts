import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { writeAtomic } from '../../node/system/files.ts'
import { BROKEN, OK } from '../../node/errors.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { truncateMiddle, buildFeedback, type Feedback } from './feedback.ts'
import type { Manifest } from './manifest.ts'
import { listGradeFailures, type Outcome } from './outcome.ts'

/** results.json, as docs/specs.md in gradescope/autograder_samples defines it. */
interface Test {
  name: string
  status: 'passed' | 'failed'
  score?: number
  max_score?: number
  output: string
  visibility: 'visible' | 'after_published'
}
interface Results {
  score: number
  output: string
  tests: Test[]
  extra_data: { graded: boolean }
}

/** Gradescope renders the overall output as HTML unless it is told otherwise. Only instructors may see stdout. */
const AS_TEXT = {
  output_format: 'text',
  test_output_format: 'text',
  test_name_format: 'text',
  stdout_visibility: 'hidden',
} as const

export function gradescopeResults({ points, pointsMax, notes, blocker, rows }: Feedback): Results & typeof AS_TEXT {
  const tests = rows.map(({ name, passed, guard, withheld, text, points: score, pointsMax: max }): Test => ({
    name,
    status: passed ? 'passed' : 'failed',
    ...(guard ? {} : { score, max_score: max }),
    output: text,
    visibility: withheld ? 'after_published' : 'visible',
  }))
  if (blocker) tests.unshift({ name: blocker.title, status: 'failed', output: blocker.text, visibility: 'visible' })
  // Gradescope hides the total while a test is hidden, because it would give away the test's result.
  const total = rows.some(({ withheld }) => withheld)
    ? 'Further checks count towards your score. You will see them when the grades are published.'
    : `${points} of ${pointsMax} points.`
  return { score: points, output: [total, ...notes].join('\n'), ...AS_TEXT, tests, extra_data: { graded: true } }
}

/** [AG5] Gradescope shows a message only together with a score, so the message says that this one is not a grade. */
const notGraded = (problem: string): Results & typeof AS_TEXT => ({
  score: 0,
  ...AS_TEXT,
  extra_data: { graded: false },
  output:
    'Your submission could not be graded, so the score of 0 says nothing about your work. ' +
    'Fix the problem below and submit again, or ask your instructor.',
  tests: [{ name: 'Not graded', status: 'failed', output: truncateMiddle(problem), visibility: 'visible' }],
})

/** Writes results/results.json under `root`, and returns the exit code. */
export function reportToGradescope(
  outcome: Outcome,
  { withheldSeeds }: Manifest,
  root: string,
  log: (line: string) => void,
): number {
  const file = path.join(root, 'results', 'results.json')
  const write = (results: Results): void => writeAtomic(file, `${JSON.stringify(results, null, 2)}\n`)
  if (outcome.kind === 'graded') {
    write(gradescopeResults(buildFeedback(outcome.grade, withheldSeeds)))
    const { points, pointsMax, sitting } = outcome.grade
    const lines = [`${points} of ${pointsMax} points`, ...(sitting?.notes ?? []), ...listGradeFailures(outcome.grade)]
    for (const line of lines) log(truncateMiddle(line))
    return OK
  }
  log(`Not graded: ${escapeControlChars(outcome.problem)}`)
  if (outcome.kind === 'unusable') write(notGraded(outcome.problem))
  // Without results, Gradescope records an error of the autograder, which is not the learner's fault.
  else fs.rmSync(file, { force: true })
  return outcome.kind === 'unusable' ? OK : BROKEN
}

const metadataSchema = z.object({
  users: z.array(z.object({ email: z.string().nullish(), name: z.string().nullish() })),
})

/** Looks up the submitter's seed for a drill or an exam, by email address or else by name. */
export function seedOfSubmitter(seeds: Record<string, number>, root: string): number | undefined {
  const metadata = fs.readFileSync(path.join(root, 'submission_metadata.json'), 'utf8')
  const { users } = metadataSchema.parse(JSON.parse(metadata))
  const folded = (text: string): string => text.normalize('NFC').trim().toLowerCase()
  const byName = new Map(Object.entries(seeds).map(([name, seed]) => [folded(name), seed]))
  return [...users.map(({ email }) => email), ...users.map(({ name }) => name)]
    .map((name) => byName.get(folded(name ?? '')))
    .find((seed) => seed !== undefined)
}
