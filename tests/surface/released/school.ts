import path from 'node:path'
import { pino } from 'pino'
import { afterAll, beforeAll, expect } from 'vitest'
import { settleAttempts } from '../../../src/school/attempts/timed-attempt.ts'
import { applyChange, planChange, type CourseChange } from '../../../src/school/course/change.ts'
import { EXAMS } from '../../../src/school/exams/end-sitting.ts'
import { createApp } from '../../../src/school/http/app.ts'
import { getEmbeddedDatabasePath } from '../../../src/school/ops/data-folder.ts'
import { claimCourse, courseDigest } from '../../../src/school/ops/served-course.ts'
import { ROUTES } from '../../../src/school/routes.ts'
import { openSchool, readSchoolCourse, type School } from '../../../src/school/school.ts'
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

/** The steps of `faultline serve` between opening the school and `finishUpgrades`. */
export async function takeUpCourse(school: School): Promise<Pick<UpgradedSchool, 'change' | 'upgrade'>> {
  const change = await planChange(school, { seconds: 300 })
  const upgrade = await planUpgrade(school, change)
  if (upgrade) await applyUpgrade(school, upgrade)
  await claimCourse(school.db, courseDigest(school.course), true)
  await applyChange(school, change)
  return { change, upgrade: upgrade ? formatUpgrade(upgrade) : '' }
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
    Object.assign(test, await takeUpCourse(test.school))
    await finishUpgrades(test.school, (text) => (test.report += text))
    await settleAttempts(EXAMS, test.school)
  })
  afterAll(async () => {
    await test.school?.close()
    made.remove()
  })
  return test
}
