import path from 'node:path'
import { pino } from 'pino'
import { afterAll, beforeAll, expect } from 'vitest'
import { applyChange, planChange, type CourseChange } from '../../../src/school/course/change.ts'
import { settleAllSittings } from '../../../src/school/exams/end-sitting.ts'
import { createApp } from '../../../src/school/http/app.ts'
import { getEmbeddedDatabasePath } from '../../../src/school/ops/data-folder.ts'
import { claimCourse, courseDigest } from '../../../src/school/ops/served-course.ts'
import { ROUTES } from '../../../src/school/routes.ts'
import { openSchool, readSchoolCourse } from '../../../src/school/school.ts'
import { applyUpgrade, formatUpgrade, planUpgrade } from '../../../src/school/upgrades/from-1-1.ts'
import { finishUpgrades } from '../../../src/school/upgrades/run.ts'
import { faultline, folder } from '../../cli/faultline.ts'
import { TestSchool } from '../../school/fixture.ts'
import { released, releasedJson } from './files.ts'

/** Fills a data folder. */
type Fill = (data: string) => Promise<void>

export const restoring =
  (backup: string): Fill =>
  async (data) => {
    const { code, stderr } = await faultline('.', 'restore', released(backup), '--data', data)
    expect(code, stderr).toBe(0)
  }

class UpgradedSchool extends TestSchool {
  /** What the upgrade did to the course. */
  change!: CourseChange
  /** What it said about the school's records. */
  report = ''
  /** What the owner is told first, unless the school is from release 0.1. */
  upgrade = ''
}

/** Opens a released school for the tests around the call, a minute after it stopped. */
export function useReleasedSchool(
  courseFile: string,
  fill: Fill,
  { origin, stoppedAt }: { origin: string; stoppedAt: number },
): UpgradedSchool {
  const test = new UpgradedSchool()
  let made: ReturnType<typeof folder>

  // These are the steps of `faultline serve`, whose clock a test cannot set.
  beforeAll(async () => {
    made = folder(releasedJson(courseFile))
    const data = path.join(made.dir, 'data')
    await fill(data)
    const course = await readSchoolCourse(made.dir)
    test.time = stoppedAt + 60_000
    const log = pino({ level: 'error' })
    test.school = await openSchool({ folder: getEmbeddedDatabasePath(data) }, { course, log, now: () => test.time })
    test.app = createApp(test.school, origin, ROUTES)
    test.change = await planChange(test.school, { seconds: 300 })
    const upgrade = await planUpgrade(test.school, test.change)
    if (upgrade) {
      test.upgrade = formatUpgrade(upgrade)
      await applyUpgrade(test.school, upgrade)
    }
    await claimCourse(test.school.db, courseDigest(course), true)
    await applyChange(test.school, test.change)
    await finishUpgrades(test.school, (text) => (test.report += text))
    await settleAllSittings(test.school)
  })
  afterAll(async () => {
    await test.school?.close()
    made.remove()
  })
  return test
}

/** Release 1.0 showed a learner the title and the message of this withheld check. The rest of the response stands. */
export const withSecretHidden = (body: object): object =>
  JSON.parse(JSON.stringify(body), (_, value) =>
    value?.title === 'Secret path' && 'outcome' in value ? { ...value, title: 'A hidden check', message: '' } : value,
  )
