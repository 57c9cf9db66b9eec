import path from 'node:path'
import { expect, it } from 'vitest'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { LESSONS } from '../../tools/testing/course.ts'
import { IS_BRIEF } from '../brief.ts'
import { faultline } from '../cli/faultline.ts'
import { LONG } from './suite.ts'
import uncaught from './uncaught-mutants.json' with { type: 'json' }

/** Real gaps in the checks. Take a mutant off this list when it is caught, and add none. */
const UNCAUGHT: Record<string, string[]> = uncaught
/** Each of its mutants needs most of a minute, and its survivors have not been examined. */
const UNEXAMINED = '09-ship-it/20-project-6'

it.for(LESSONS)('[G6] %s lets no new generated mutant survive unexplained', LONG, async (id, { skip }) => {
  skip(id === UNEXAMINED, 'its survivors have not been examined')
  const { lesson } = await loadLesson(path.join(ROOT, 'lessons', id))
  const options = ['--check', '--json', '--jobs=1', ...(IS_BRIEF ? ['--most=1'] : [])]
  const { stdout, stderr } = await faultline(ROOT, 'mutate', `lessons/${id}`, ...options)
  if (lesson.sitting) return void expect(stdout + stderr).toContain('is a sitting')
  const { passed, stale } = JSON.parse(stdout) as { passed: { name: string }[]; stale: unknown[] }
  expect([passed.filter(({ name }) => !UNCAUGHT[id]?.includes(name)), stale], stderr).toEqual([[], []])
})
