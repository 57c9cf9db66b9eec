import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { LessonReport } from '../../src/authoring/check-lesson.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'
import { ONE_SANDBOX } from './suite.ts'

const lessons = fs.globSync('*/*/lesson.md', { cwd: path.join(ROOT, 'lessons') }).sort()

// The lessons' own suites find these results in the cache of `check`, so the complete run proves each only once.
for (const [part, { length }] of Map.groupBy(lessons, (file) => file.split(path.sep)[0]))
  it(`every solution of ${part} earns full points`, { timeout: 1_400_000 }, async () => {
    const { code, stdout, stderr } = await faultline(
      ROOT,
      'check',
      `lessons/${part}`,
      '--solution',
      '--json',
      ...ONE_SANDBOX,
    )
    expect(stderr).toBe('')
    const reports = (JSON.parse(stdout) as { lessons: (LessonReport & { problems: string[] })[] }).lessons
    expect(reports).toHaveLength(length)
    for (const { id, problems, variants } of reports) {
      expect([...problems, ...variants.flatMap((variant) => variant.problems)], id).toEqual([])
      expect(new Set(variants.map(({ kind }) => kind)), id).toEqual(new Set(['solution']))
      for (const { points, pointsMax } of variants) expect(points, id).toBe(pointsMax)
    }
    expect(code).toBe(0)
  })
