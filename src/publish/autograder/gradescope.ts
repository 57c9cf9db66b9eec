import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import type { Release } from '../../contract/scheme.ts'
import { writeAtomic } from '../../node/system/files.ts'
import { BROKEN, OK } from '../../node/errors.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { truncateMiddle, buildFeedback, type Feedback } from './feedback.ts'
import type { Manifest } from './manifest.ts'
import { listGradeFailures, type Outcome } from './outcome.ts'

/** results.json, as docs/specs.md in gradescope/autograder_samples defines it. */
interface Test {
  name: string
  status?: 'passed' | 'failed'
  score?: number
  max_score?: number
  output: string
  visibility: 'visible' | 'after_due_date' | 'after_published'
}
interface Results {
  score: number
  output: string
  tests: Test[]
}

/** Gradescope renders the overall output as HTML unless it is told otherwise. Only instructors may see stdout. */
const AS_TEXT = {
  output_format: 'text',
  test_output_format: 'text',
  test_name_format: 'text',
  stdout_visibility: 'hidden',
} as const

const VISIBILITIES = { 'at-once': 'visible', deadline: 'after_due_date', 'on-request': 'after_published' } as const

export function gradescopeResults(
  { points, pointsMax, notes, blocker, rows }: Feedback,
  release: Release = 'at-once',
): Results & typeof AS_TEXT {
  const visibility = VISIBILITIES[release]
  const tests = rows.map(({ name, passed, guard, withheld, text, points: score, pointsMax: max }): Test => ({
    name,
    status: passed ? 'passed' : 'failed',
    ...(guard ? {} : { score, max_score: max }),
    output: text,
    visibility: withheld ? 'after_published' : visibility,
  }))
  if (blocker) tests.unshift({ name: blocker.title, status: 'failed', output: blocker.text, visibility })
  const results = { score: points, ...AS_TEXT, tests }
  if (visibility !== 'visible') {
    // [AG8] The overall output is always visible, and the notes say whether a sitting was passed.
    if (notes.length > 0) tests.unshift({ name: 'Notes', output: notes.join('\n'), visibility })
    return { ...results, output: 'Your submission was received. You will see your result when it is released.' }
  }
  // Gradescope hides the total while a test is hidden, because it would give away the test's result.
  const total = rows.some(({ withheld }) => withheld)
    ? 'Further checks count towards your score. You will see them when the grades are published.'
    : `${points} of ${pointsMax} points.`
  return { ...results, output: [total, ...notes].join('\n') }
}

/** Writes results/results.json under `root`, and returns the exit code. */
export function reportToGradescope(
  outcome: Outcome,
  { withheldSeeds, release }: Manifest,
  root: string,
  log: (line: string) => void,
): number {
  const file = path.join(root, 'results', 'results.json')
  if (outcome.kind !== 'graded') {
    log(`Not graded: ${escapeControlChars(outcome.problem)}`)
    // [AG5] Results need a score. Without them, Gradescope records an error, and refers the learner to the staff.
    fs.rmSync(file, { force: true })
    return BROKEN
  }
  const results = gradescopeResults(buildFeedback(outcome.grade, withheldSeeds), release)
  writeAtomic(file, `${JSON.stringify(results, null, 2)}\n`)
  const { points, pointsMax, sitting } = outcome.grade
  const lines = [`${points} of ${pointsMax} points`, ...(sitting?.notes ?? []), ...listGradeFailures(outcome.grade)]
  for (const line of lines) log(truncateMiddle(line))
  return OK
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
