import path from 'node:path'
import { expect, it } from 'vitest'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { LESSONS } from '../../tools/testing/course.ts'
import { faultline } from '../cli/faultline.ts'
import { LONG } from './suite.ts'

it.for(LESSONS)('[G6] %s lets no generated mutant survive unexplained', LONG, async (id) => {
  const { lesson } = await loadLesson(path.join(ROOT, 'lessons', id))
  const { stdout, stderr } = await faultline(ROOT, 'mutate', `lessons/${id}`, '--check', '--json', '--jobs=1')
  if (lesson.sitting) return void expect(stdout + stderr).toContain('is a drill or an exam')
  expect(JSON.parse(stdout), stderr).toMatchObject({ passed: [], stale: [] })
})
