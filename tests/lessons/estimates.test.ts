import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { codingSteps } from '../../src/course/diff/coding-steps.ts'
import { loadLessons } from '../../src/course/lesson/load.ts'
import { toLessonCard } from '../../src/course/lesson/page-modules.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { summariseProgress } from '../../src/page/course/next-lesson.ts'
import { listPaths } from '../../src/page/course/paths.ts'
import { estimateOf, estimatesOfStages, linesToWrite, statedMinutes } from '../../tools/lesson-minutes/estimate.ts'

const all = (await loadLessons(ROOT)).map(({ lesson, folder }) => ({
  lesson,
  source: fs.readFileSync(path.join(folder, 'lesson.md'), 'utf8'),
}))
const core = all.filter(({ lesson }) => !lesson.isFurther)
const idsOf = (some: typeof all): string[] => some.map(({ lesson }) => lesson.id)

it('[D41] counts words, exercises and working lines', () => {
  const lesson = {
    ...all[0]!.lesson,
    start: { 'a.py': 'kept\n' },
    solution: { 'a.py': 'kept\n# A comment.\n\none\ntwo\nthree\n', 'README.md': 'Prose.\n' },
  }
  const text = `${'word '.repeat(298)}\n\`\`\`\ncode is no prose\n\`\`\`\n::: exercise Try\nwhen: checks pass\n:::\n`
  expect(estimateOf(lesson, `---\ntitle: Not counted\n---\n${text}`)).toBe(2 + 1.5 + 2)
})

it('[D41] every lesson states its estimate (tools/lesson-minutes/write.ts writes it)', () => {
  expect(idsOf(all.filter(({ lesson, source }) => lesson.minutes !== statedMinutes(lesson, source)))).toEqual([])
})

it('[D41] no lesson of the core path exceeds 45 minutes, and no stage of a milestone 30', () => {
  const isLong = ({ lesson, source }: (typeof all)[number]): boolean =>
    lesson.milestone ? Math.max(...estimatesOfStages(lesson, source)) > 30 : estimateOf(lesson, source) > 45
  expect(idsOf(core.filter(isLong))).toEqual([])
})

it('[D41] the core path takes at most 30 hours, with its exam', () => {
  expect(core.reduce((sum, { lesson }) => sum + lesson.minutes, 0)).toBeLessThanOrEqual(30 * 60)
})

it('[D41] the README gives the numbers of lessons and hours that the site shows', () => {
  const readme = fs.readFileSync(path.join(ROOT, 'README.md'), 'utf8').replaceAll(/\s+/g, ' ')
  const cards = all.map(({ lesson }) => toLessonCard(lesson))
  for (const { title, length } of listPaths(cards))
    expect.soft(readme).toContain(`${title} has ${length.replace(',', ' and takes')}`)
  for (const own of Map.groupBy(cards, ({ part }) => part.id).values()) {
    const [{ order, title }, { lessons, minutes }] = [own[0]!.part, summariseProgress(own, {})]
    expect.soft(readme).toContain(`| ${order}. ${title} | ${lessons} | ${(minutes / 60).toFixed(1)} |`)
  }
})

it('[D40] no step of the core path asks for more than 30 lines', () => {
  const long = core.flatMap(({ lesson }) =>
    codingSteps(lesson)
      .filter(({ before, after }) => linesToWrite(before, after) > 30)
      .map(({ id }) => `${lesson.id}: ${id}`),
  )
  expect(long).toEqual([])
})
