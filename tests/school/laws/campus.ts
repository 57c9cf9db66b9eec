import { afterAll, beforeAll, vi } from 'vitest'
import { getFileText } from '../../../src/contract/files.ts'
import { Grader } from '../../../src/grading/grader.ts'
import { TOTAL } from '../../../src/contract/school-lti.ts'
import { useSchool, type TestSchool } from '../fixture.ts'
import { startPlatform } from '../lti-platform.ts'
import { courseOf, gradeByQuality, NO_GRADE, QUALITY } from '../term/course.ts'
import { takeJobs } from '../term/jobs.ts'
import { eveningOf } from '../term/model.ts'
import { lessonCalled } from '../term/section.ts'
import { EXAM } from '../tiny-exam.ts'
import { LESSONS, type Key } from './steps.ts'

/** Berlin's clocks go forward on a term's day 3. */
export const eveningOfDay = (day: number): number => eveningOf(25 + day)

/** Only `b` is group work, and `c` has no deadline. */
const COURSE = [
  lessonCalled('a', '01-homework/01-a', { due: eveningOfDay(0), late: 0.5, attempts: 2 }),
  lessonCalled('b', '01-homework/02-b', { due: eveningOfDay(1), late: 0.5, penaltyPerDay: 0.2 }),
  lessonCalled('c', '01-homework/03-c', {}),
  lessonCalled('exam', EXAM, { due: eveningOfDay(2), attempts: 1 }),
]
export const idOf = (lesson: Key): string => COURSE.find(({ key }) => key === lesson)!.id

/** A school with a stand-in grader and a platform. It serves many terms, each with classes and people of its own. */
export class Campus {
  readonly test: TestSchool
  platform!: Awaited<ReturnType<typeof startPlatform>>
  #isSpared = (_text: string): boolean => false
  #platformId = ''

  constructor(database: 'embedded' | 'server') {
    beforeAll(() => {
      const grade = vi.spyOn(Grader.prototype, 'grade').mockImplementation(async (graded, files) => {
        const text = getFileText(files, QUALITY) ?? ''
        const isInDoubt = text.includes('broken') || (text.includes('stall') && !this.#isSpared(text))
        return isInDoubt ? NO_GRADE : gradeByQuality(graded, files)
      })
      return () => grade.mockRestore()
    })
    this.test = useSchool([], {}, courseOf(COURSE), database)
    beforeAll(() => this.#registerPlatform())
    afterAll(() => this.platform.close())
  }

  async #registerPlatform(): Promise<void> {
    const { site } = (this.platform = await startPlatform())
    const addresses = { auth_url: `${site}/auth`, token_url: `${site}/token`, keys_url: `${site}/keys` }
    const row = { site, issuer: site, client_id: 'school', deployments: '1', ...addresses }
    const added = this.test.school.db.insertInto('lti_platforms').values(row).returning('id')
    this.#platformId = (await added.executeTakeFirstOrThrow()).id
  }

  /** During `grade`, the grader finishes those of the hand-ins that usually stall whose text `isSpared`. */
  async withoutStalls<T>(isSpared: (text: string) => boolean, grade: () => Promise<T>): Promise<T> {
    this.#isSpared = isSpared
    return grade().finally(() => (this.#isSpared = () => false))
  }

  /** Leaves the rows that launches would, at a small part of their cost. The platform knows people by their accounts' ids. */
  async link(class_id: string, learners: readonly string[]): Promise<void> {
    const [{ db }, { site: realm }] = [this.test.school, this.platform]
    await db.insertInto('lti_courses').values({ class_id, realm, context: class_id }).execute()
    const columns = [...LESSONS.map(idOf), TOTAL].map((lesson) => ({
      ...{ class_id, lesson, platform_id: this.#platformId },
      url: `${realm}/${class_id}/${lesson}`,
    }))
    await db.insertInto('lti_columns').values(columns).execute()
    const identities = learners.map((id) => ({ user_id: id, realm, subject: id }))
    await db
      .insertInto('lti_identities')
      .values(identities)
      .onConflict((known) => known.doNothing())
      .execute()
  }

  /** The figure that the platform has in a column; null if it has none. */
  scoreOf(classId: string, lesson: string, user: string): [number, number] | null {
    const last = this.platform.scores.findLast(
      ({ at, userId }) => at === `/${classId}/${lesson}/scores` && userId === user,
    )
    return last?.['scoreGiven'] === undefined ? null : [Number(last['scoreGiven']), Number(last['scoreMaximum'])]
  }

  /** Forgets the last term, which would slow the next one down, and whose deadlines would keep sending scores. */
  async clear(): Promise<void> {
    const { school } = this.test
    for (const table of ['classes', 'users'] as const) await school.db.deleteFrom(table).execute()
    for (const queue of ['grade', 'passback'] as const) await takeJobs(school, queue)
    this.platform.scores.length = this.platform.paths.length = 0
  }
}
