import fs from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { expect, it, vi } from 'vitest'
import { canvasClass, gitClass, moodleClass } from './classes.ts'
import { prove } from './prove.ts'

vi.setConfig({ testTimeout: 300_000 })

const unzipped = (out: string, name: string) => unzipSync(fs.readFileSync(path.join(out, name)))

it('[GR1] [GR7] grades the downloads of Canvas, and names the feedback as Canvas takes it back', async () => {
  const feedback = unzipped(await prove(canvasClass, 5), 'feedback-gr-101-say-hello-submissions.zip')
  const page = strFromU8(unzipSync(feedback['oneaalearner_1000_100000_01-hello.zip']!)['feedback.html']!)
  expect(page).toContain('4 of 4 points')
  expect(page).not.toMatch(/Say goodbye|index\.html|downloads/)
  expect(strFromU8(feedback['otwoablearner_LATE_1001_100100_main.py']!)).toMatch(
    /^# 01-part\/01-hello: 1.5 of 4 points \(late\)\n# Failed: It accepts the request\n(#.*\n)+$/,
  )
})

it('[GR1] [GR7] grades a download of Moodle, and names the feedback as Moodle takes it back', async () => {
  const feedback = unzipped(await prove(moodleClass, 8), 'feedback.zip')
  expect(strFromU8(feedback['Learner One Af_1005_assignsubmission_file/feedback.html']!)).toContain(
    'Discussed in person.',
  )
})

it('[GR1] [GR4] grades the clones of a Git classroom by the times of their commits', async () => {
  const out = await prove(gitClass, 4)
  expect(fs.readFileSync(path.join(out, 'results.csv'), 'utf8')).toContain(
    "Learner O'Two Ab,01-part/02-goodbye,2.7,4,1,2026-01-14T23:59:00.000Z,yes,",
  )
})
