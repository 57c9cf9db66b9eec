import fs from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { Files } from '../../src/contract/files.ts'
import { starterOf } from '../../src/contract/milestones.ts'
import { SITTING_FILE } from '../../src/contract/sitting.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { isSitting, planOf, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { deploying } from '../../src/course/sitting/play.ts'
import { gradedLessons } from '../../src/grading/course.ts'
import { Grader, type Grade, type GradedLesson } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { SECOND } from '../../src/lib/time.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { recordOf } from '../course/sitting/quiz.ts'

/**
 * Each lesson's solution is graded twice: after a wrong submission, and by another grader with its checks in reverse.
 * Both graders also keep whatever the earlier lessons have left behind.
 */
const [usual, other] = [new Grader(), new Grader()]
afterAll(() => {
  usual.dispose()
  other.dispose()
})

const REVERSE = `
import pytest

@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    items.reverse()
`
const CONFTEST = 'checks/conftest.py'

const grade = (grader: Grader, graded: GradedLesson, files: Files): Promise<Grade> =>
  grader.grade(graded, files, '', { seconds: 1200, randomRuns: 3, ended: new AbortController().signal })

function reversed({ lesson, ...rest }: GradedLesson): GradedLesson {
  const conftest = `${lesson.checks[CONFTEST] ?? ''}${REVERSE}`
  return { ...rest, lesson: { ...lesson, checks: { ...lesson.checks, [CONFTEST]: conftest } } }
}

async function compareChecks(graded: GradedLesson): Promise<void> {
  const solution = overlay(starterOf(graded.lesson), graded.lesson.solution)
  const wrong = await grade(usual, graded, overlay(solution, graded.mistakes[0]!))
  expect(wrong.points).toBeLessThan(wrong.pointsMax)
  const forwards = await grade(usual, graded, solution)
  const backwards = await grade(other, reversed(graded), solution)
  // This includes the runs on unseen data, which are skipped if the solution fails them.
  expect(forwards.checks.filter(({ outcome }) => outcome !== 'passed')).toEqual([])
  expect({ ...backwards, checks: backwards.checks.toReversed() }).toEqual(forwards)
  expect(forwards.points).toBe(graded.lesson.points)
}

/** A sitting that ends soon after its first task, with or without that task's solution. */
function sitting(lesson: SittingLesson, isSolved: boolean): Files {
  const plan = planOf(lesson, { seed: 1 })
  const { mailed, solution } = plan.tasks[0]!
  const commands = isSolved ? deploying(plan, [{ t: mailed + 5 * SECOND, hunks: solution }]) : []
  return { [SITTING_FILE]: JSON.stringify(recordOf(plan, { handedIn: mailed + 20 * SECOND, commands }, lesson.id)) }
}

async function compareSittings(graded: GradedLesson, lesson: SittingLesson): Promise<void> {
  const idle = await grade(usual, graded, sitting(lesson, false))
  const second = await grade(usual, graded, sitting(lesson, true))
  expect([idle.problem, second.problem]).toEqual(['', ''])
  expect(second.sitting!.hash).not.toBe(idle.sitting!.hash)
  expect(await grade(other, graded, sitting(lesson, true))).toEqual(second)
}

const ids = fs
  .globSync('*/*/lesson.md', { cwd: path.join(ROOT, 'lessons') })
  .map((file) => path.dirname(file).replaceAll(path.sep, '/'))
  .sort()

describe('[G38] a verdict depends only on files and seed', () => {
  // A milestone takes minutes, so it is named without its part, and gets a job of its own.
  it.each(ids.map((id) => [id.replace(/.*\/20-/, ''), id]))('%s', { timeout: 1_400_000 }, async (_, id) => {
    const course = await gradedLessons(ROOT, path.join(ROOT, 'lessons', id))
    const graded = (await course.with(NOTHING_WITHHELD)).get(id)!
    if (isSitting(graded.lesson)) await compareSittings(graded, graded.lesson)
    else await compareChecks({ ...graded, seeds: graded.seeds.slice(0, 1) })
  })
})
