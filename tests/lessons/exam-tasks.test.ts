import fs from 'node:fs'
import path from 'node:path'
import { describe } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { testLesson } from './suite.ts'

const EXAM = '08-capstone/04-exam'

// The exam is too long for one job. These names are those of its batches in tools/testing/jobs.ts.
testLesson(EXAM, '--mutant', 'all-tasks')
const tasks = fs.readdirSync(path.join(ROOT, 'lessons', EXAM, 'tasks'))
for (const [batch, some] of Map.groupBy(tasks, (_, i) => (i % 4) + 1))
  describe(`batch-${batch}`, () => testLesson(EXAM, '--mutant', some.join()))
