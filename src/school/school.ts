import type { Logger } from 'pino'
import type { loadLessons } from '../course/lesson/load.ts'
import { loadGradedLessons, warnOfCourseProblems } from '../grading/course.ts'
import { NOTHING_WITHHELD, readWithheld } from '../grading/grading-yaml.ts'
import { isOfEarlierVersion, migrate } from './database/migrate.ts'
import { openDatabase, type DatabaseLocation } from './database/open.ts'
import type { Db } from './database/tables.ts'
import { waitForEarlierVersion, waitForUpgrade } from './ops/earlier-version.ts'
import { openQueue, type Queue } from './pg-boss.ts'
import { unprovedSyllabus, type Syllabus } from './course/syllabus.ts'
import { summariseResults } from './upgrades/missing-facts.ts'
import type { SchoolCourse } from './course/school-course.ts'

/** What the server's routes and the workers' jobs work with. */
export interface School {
  course: SchoolCourse
  /** What grades follow. `applyChange` brings it up to date with `course`. */
  syllabus: Syllabus
  /** [SC100] Set if `course` and `syllabus` are those of one class: the school with the course as its folder has it. */
  whole?: School
  db: Db
  queue: Queue
  log: Logger
  /** In ms since 1970. Nothing else reads the clock. */
  now(): number
  close(): Promise<void>
}

export async function readSchoolCourse(
  folder: string,
  withheldFolder?: string,
  load?: typeof loadLessons,
): Promise<SchoolCourse> {
  const course = await loadGradedLessons(folder, undefined, 'faultline serve COURSE', load)
  warnOfCourseProblems(course)
  const withheld = withheldFolder === undefined ? NOTHING_WITHHELD : await readWithheld(withheldFolder, course.ids)
  const [member] = withheld.groupMembers
  if (member)
    process.stderr.write(`${member.place}: a school ignores \`groups\`. Each class sets its groups under People.\n`)
  return { folder, title: course.title, lessons: await course.with(withheld), withheld }
}

interface Opening {
  /** What to do with a database that an earlier version has left. */
  ifOutdated?: 'upgrade' | 'wait'
  /** Gets such a database before it is upgraded. */
  beforeUpgrade?: (db: Db) => Promise<void>
  /** Is told why opening has to wait. By default, the log is. */
  say?: (text: string) => void
}

export async function openSchool(
  place: DatabaseLocation,
  given: Pick<School, 'course' | 'log' | 'now'>,
  { ifOutdated = 'upgrade', beforeUpgrade, say = (text) => given.log.warn(text) }: Opening = {},
): Promise<School> {
  const database = await openDatabase(place, given.log)
  const prepare = async (): Promise<Queue> => {
    if (ifOutdated === 'wait') await waitForUpgrade(database.db, say)
    if ('url' in place) await waitForEarlierVersion(database.db, say)
    if (await isOfEarlierVersion(database.db)) await beforeUpgrade?.(database.db)
    await migrate(database.db)
    await summariseResults(database.db)
    return openQueue(database, given.log)
  }
  const queue = await prepare().catch(async (error: unknown) => {
    await database.close()
    throw error
  })
  return {
    ...given,
    syllabus: unprovedSyllabus(given.course),
    db: database.db,
    queue,
    async close() {
      await queue.boss.stop({ graceful: false })
      await database.close()
    },
  }
}
