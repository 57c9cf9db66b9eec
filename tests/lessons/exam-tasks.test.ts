import fs from 'node:fs'
import path from 'node:path'
import { describe } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { EXAMS, testLesson } from './suite.ts'

const [practice, exam] = EXAMS as [string, string]

testLesson(practice)
// The exam is too long for one batch. These names are those of its batches in tools/testing/suites.ts.
testLesson(exam, '--mutant', 'all-tasks')
const tasks = fs.readdirSync(path.join(ROOT, exam, 'tasks'))
for (const [batch, some] of Map.groupBy(tasks, (_, i) => (i % 4) + 1))
  describe(`batch-${batch}`, () => testLesson(exam, '--mutant', some.join()))
