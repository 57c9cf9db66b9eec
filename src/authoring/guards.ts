import type { CheckResult, Verdict } from '../contract/grade.ts'
import { isGuard, passedOnEverySeed, shortName } from '../contract/guards.ts'
import { readFrontmatter } from '../course/lesson/frontmatter.ts'
import { withGuardsListed } from '../course/lesson/guards.ts'
import { isNotStarted } from './service-log.ts'
import type { LessonFiles } from './lesson-host.ts'

export interface GuardOptions {
  /** The lesson's lesson.md. */
  source: string
  /** A listed guard may be one that this starter does not pass: it did not run (-k), or another variant passes it. */
  mayHaveMore: boolean
  fix: boolean
}

/** [G24] Compares a lesson's guards with what its starter passes. Returns the guards as the lesson has them now. */
export async function checkGuards(
  files: LessonFiles,
  guards: string[],
  { results, error }: Verdict,
  { source, mayHaveMore, fix }: GuardOptions,
): Promise<{ guards: string[]; problems: string[] }> {
  if (error !== '' || results.some(isNotStarted)) return { guards, problems: [] }
  const text = await files.read(source)
  const front = readFrontmatter(text, source, [])
  const passed = passedOnEverySeed(results)
  const missing = passed.filter((id) => !isGuard(id, guards)).map((id) => nameAmong(results, id))
  const isRight = (name: string): boolean => {
    const named = results.filter(({ id }) => isGuard(id, [name]))
    return named.length > 0 && named.every(({ id }) => passed.includes(id))
  }
  const wrong = mayHaveMore ? [] : guards.filter((name) => !isRight(name))
  if (missing.length + wrong.length === 0) return { guards, problems: [] }
  if (fix) {
    // Another variant may have added to the file since the lesson was loaded.
    const kept = mayHaveMore ? (front.data?.guards ?? []) : []
    const right = [...new Set([...kept, ...passed.map((id) => nameAmong(results, id))])]
    await files.write(source, withGuardsListed(text, right))
    return { guards: right, problems: [] }
  }
  const location = `${source}:${front.lineOf(guards.length > 0 ? 'guards' : 'points')}`
  const wayOut = 'Correct `guards`, or run `faultline check --fix`.'
  const problems = [
    ...missing.map((name) => `${location}: the starter passes ${name}, which \`guards\` does not list`),
    ...wrong.map(
      (name) => `${location}: \`guards\` lists ${name}, which is not a check that the starter passes on every seed`,
    ),
  ]
  return { guards, problems: [...problems.slice(0, -1), `${problems.at(-1)}\n${wayOut}`] }
}

/** The short name of a check, unless another file has one of that name. */
const nameAmong = (results: readonly CheckResult[], id: string): string =>
  results.some((other) => other.id !== id && shortName(other.id) === shortName(id)) ? id : shortName(id)

/** [G24] For a course without guards: says what the starter earns, and how to change that. */
export const starterNote = ({ points, pointsMax }: Pick<Verdict, 'points' | 'pointsMax'>): string =>
  `the untouched starter earns ${points} of ${pointsMax} points. For it to earn none, add \`guards: true\` to ` +
  'lessons/course.yaml and run `faultline check --fix`.'
