import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { FIX_ADVICE } from '../../../src/checks/rules/fix-advice.ts'
import { ROOT } from '../../../src/node/system/paths.ts'

it.each(Object.entries(FIX_ADVICE))('[E40] the fix for %s names a lesson by its title', (_id, { lesson }) => {
  const text = fs.readFileSync(path.join(ROOT, 'lessons', lesson.id, 'lesson.md'), 'utf8')
  expect(/^title: "?(.*?)"?$/m.exec(text)?.[1]).toBe(lesson.title)
})
