import { planDemonstration, recordDemonstration, type Subject } from '../../authoring/demonstration.ts'
import type { Demonstration } from '../../contract/course-front.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Course } from '../../course/lesson/course.ts'
import { resolveLessonName } from '../../course/lesson/lesson-names.ts'
import { loadWorld, type LessonOnDisk } from '../../course/lesson/load.ts'
import { findBySlug, slug } from '../../course/lesson/slug.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { lessonHostOnDisk } from '../../node/authoring/lesson-host.ts'
import { SandboxPool } from '../../node/sandbox/pool.ts'

type Settings = NonNullable<Course['settings']['demonstration']>

class WrongDemonstration extends Error {
  readonly key: keyof Settings
  readonly help: string

  constructor(key: keyof Settings, message: string, help: string) {
    super(message)
    this.key = key
    this.help = help
  }
}

/** [D76] Records the demonstration that course.yaml asks for. Returns nothing after adding a problem. */
export async function makeDemonstration(
  { settings: { language }, lineOf }: Course,
  asked: Settings,
  lessons: readonly LessonOnDisk[],
  problems: SourceProblem[],
): Promise<Demonstration | undefined> {
  try {
    const loaded = findLesson(asked.lesson, lessons)
    const recorded = await record(loaded, readSubject(asked, loaded))
    const { captions } = asked
    if (captions === undefined) return recorded
    return { ...recorded, chapters: recorded.chapters.map((one, i) => ({ ...one, said: captions[i]!, language })) }
  } catch (error) {
    if (!(error instanceof WrongDemonstration)) throw error
    const { key, message, help } = error
    problems.push({
      file: 'course.yaml',
      line: lineOf('demonstration', key),
      key: `demonstration.${key}`,
      message,
      help,
    })
    return undefined
  }
}

function findLesson(name: string, lessons: readonly LessonOnDisk[]): LessonOnDisk {
  const usable = lessons.filter(({ lesson }) => !lesson.sitting)
  const ids = usable.map(({ lesson }) => lesson.id)
  const [found, other] = resolveLessonName(name, { own: ids, builtIn: ids })
  if (found && !other) return usable[ids.indexOf(found.id)]!
  const message = found ? `several lessons are called ${name}` : `the course has no lesson ${name} with a solution`
  throw new WrongDemonstration('lesson', message, `There are: ${formatCodeList(ids)}.`)
}

function readSubject({ request, fault, captions }: Settings, { lesson }: LessonOnDisk): Subject {
  const subject = {
    lesson,
    request: findSaved('request', request, lesson.requests),
    fault: fault === undefined ? undefined : findSaved('fault', fault, lesson.faults),
  }
  const titles = planDemonstration(subject).flatMap(({ scenes }) => scenes.map(({ title }) => title))
  if (captions === undefined || captions.length === titles.length) return subject
  const help = `Write one for each of these: ${titles.join(', ')}.`
  throw new WrongDemonstration('captions', `the demonstration needs ${titles.length} captions`, help)
}

function findSaved<Saved extends { name: string }>(key: 'request' | 'fault', written: string, all: Saved[]): Saved {
  const names = all.map(({ name }) => name)
  const found = all[names.indexOf(findBySlug(slug(written), names)!)]
  if (found) return found
  const help =
    names.length > 0 ? `There are: ${formatCodeList(names)}.` : `Save one under \`${key}s\` in its lesson.md.`
  throw new WrongDemonstration(key, `the lesson has no ${key} ${written}`, help)
}

async function record(loaded: LessonOnDisk, subject: Subject): Promise<Demonstration> {
  const pool = new SandboxPool(1)
  const host = lessonHostOnDisk(loaded, await loadWorld(loaded.folder), pool)
  const recorded = await recordDemonstration(host, subject)
    .catch((error: unknown) => {
      const help = `See what \`npx faultline check ${loaded.lesson.id}\` says.`
      throw new WrongDemonstration('lesson', `it cannot be recorded: ${getErrorMessage(error)}`, help)
    })
    .finally(() => pool.dispose())
  const last = recorded.calls.findLast(({ body }) => body !== undefined)
  if (last && last.status > 0) return recorded
  const message = `the solution gives no response to “${subject.request.name}”: ${last?.body}`
  throw new WrongDemonstration('request', message, 'Choose a request that it handles.')
}
