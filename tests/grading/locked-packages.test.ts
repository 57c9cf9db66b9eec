import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { buildCheckRequest } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { ROOT } from '../../src/node/system/paths.ts'

const LESSON = '03-event-driven/09-background-jobs'

it("[P10] grading uses the versions in the lesson's lock, although the index has newer ones", async () => {
  const folder = path.join(ROOT, 'lessons', LESSON)
  const lock = fs.readFileSync(path.join(folder, 'faultline.lock'), 'utf8')
  const graded = (await (await loadGradedLessons(ROOT, folder)).with(NOTHING_WITHHELD)).get(LESSON)!
  const { run } = await buildCheckRequest(graded, overlay(graded.lesson.start, graded.lesson.solution))
  const locked = [...lock.matchAll(/^(\S+)==(\S+) --hash=sha256:(\w{12})/gm)].map((pin) => pin.slice(1).join('-'))
  expect(Object.keys(run.lab.packages!).sort()).toEqual(locked.sort())
}, 120_000)
