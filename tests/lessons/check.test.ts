import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { nameOfCheck } from '../../src/contract/check-names.ts'
import type { Files } from '../../src/contract/files.ts'
import { RANDOM_RUNS } from '../../src/contract/grade.ts'
import { buildStarterFiles } from '../../src/contract/milestones.ts'
import { SITTING_FILE } from '../../src/contract/sitting.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { isSitting, planSitting, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { buildCandidateCommands } from '../../src/course/sitting/play.ts'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { Grader, type Grade, type GradedLesson } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { SECOND } from '../../src/lib/time.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { LESSONS } from '../../tools/testing/course.ts'
import { recordOf } from '../course/sitting/quiz.ts'
import { check, LONG, type Variant } from './suite.ts'

/** Its tasks are too many for one job, so exam-tasks.test.ts proves them. */
const EXAM = '08-capstone/04-exam'

/** Both keep whatever the earlier lessons have left behind. */
const [usual, other] = [new Grader(), new Grader()]
afterAll(() => {
  usual.dispose()
  other.dispose()
})

const CONFTEST = 'checks/conftest.py'

const grade = (grader: Grader, graded: GradedLesson, files: Files): Promise<Grade> =>
  grader.grade(graded, files, '', { seconds: 1200, randomRuns: RANDOM_RUNS, ended: new AbortController().signal })

/** Returns the lesson with the checks that a Python expression makes of pytest's `items`. */
function withItems(expression: string, { lesson, ...rest }: GradedLesson): GradedLesson {
  const conftest = `${lesson.checks[CONFTEST] ?? ''}
import pytest

@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    items[:] = ${expression}
`
  return { ...rest, lesson: { ...lesson, checks: { ...lesson.checks, [CONFTEST]: conftest } } }
}

/**
 * `faultline check` has run the solution's checks in their order. A grader now runs them in reverse, directly after a
 * wrong submission, and also on unseen data.
 */
async function compareChecks(graded: GradedLesson, variants: Variant[]): Promise<void> {
  const solution = overlay(buildStarterFiles(graded.lesson), graded.lesson.solution)
  const { checks } = variants.find(({ kind }) => kind === 'mutant')!
  const names = checks.filter(({ outcome }) => outcome === 'failed').map(({ id }) => nameOfCheck(id))
  const failing = `[item for item in items if item.originalname in ${JSON.stringify(names)}]`
  const wrong = await grade(usual, withItems(failing, graded), overlay(solution, graded.mistakes[0]!))
  expect([wrong.problem, wrong.checks.map(({ outcome }) => outcome)]).toEqual(['', expect.arrayContaining(['failed'])])

  const backwards = await grade(usual, withItems('items[::-1]', graded), solution)
  // This includes the runs on unseen data, which are skipped if the solution fails them.
  expect(backwards.checks.filter(({ outcome }) => outcome !== 'passed')).toEqual([])
  expect([backwards.problem, backwards.points]).toEqual(['', graded.lesson.points])
  const onFirstSeed = ({ seed }: { seed: number }): boolean => seed === graded.seeds[0]
  const forwards = variants.find(({ kind }) => kind === 'solution')!.checks
  expect(backwards.checks.filter(onFirstSeed).toReversed()).toMatchObject(forwards.filter(onFirstSeed))
}

/** A sitting that ends soon after its first task, with or without that task's solution. */
function sitting(lesson: SittingLesson, isSolved: boolean): Files {
  const plan = planSitting(lesson, { seed: 1 })
  const { mailed, solution } = plan.tasks[0]!
  const commands = isSolved ? buildCandidateCommands(plan, [{ t: mailed + 5 * SECOND, hunks: solution }]) : []
  return { [SITTING_FILE]: JSON.stringify(recordOf(plan, { handedIn: mailed + 20 * SECOND, commands }, lesson.id)) }
}

async function compareSittings(graded: GradedLesson, lesson: SittingLesson): Promise<void> {
  const idle = await grade(usual, graded, sitting(lesson, false))
  const second = await grade(usual, graded, sitting(lesson, true))
  expect([idle.problem, second.problem]).toEqual(['', ''])
  expect(second.sitting!.hash).not.toBe(idle.sitting!.hash)
  expect(await grade(other, graded, sitting(lesson, true))).toEqual(second)
}

describe.each(LESSONS)('%s', (id) => {
  let proof: Promise<Variant[]> | undefined
  const proved = (): Promise<Variant[]> => (proof ??= check(id))

  if (id !== EXAM)
    it(
      'is as it says: the starter fails, the solution earns full points, and each mutant is caught',
      LONG,
      async () => {
        expect((await proved()).map(({ kind }) => kind)).toContain('solution')
      },
    )

  it('[G38] a verdict depends only on files and seed', LONG, async () => {
    const course = await loadGradedLessons(ROOT, path.join(ROOT, 'lessons', id))
    const graded = (await course.with(NOTHING_WITHHELD)).get(id)!
    if (isSitting(graded.lesson)) await compareSittings(graded, graded.lesson)
    else await compareChecks({ ...graded, seeds: graded.seeds.slice(0, 1) }, await proved())
  })
})
