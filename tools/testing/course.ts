import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

/** The ids of all lessons, drills and exams. */
export const LESSONS = fs
  .globSync('*/*/lesson.md', { cwd: path.join(ROOT, 'lessons') })
  .map((file) => path.dirname(file).replaceAll(path.sep, '/'))
  .sort()
