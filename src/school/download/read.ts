import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { toFileContent, type Files } from '../../contract/files.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { withCurrentStarter } from '../../course/lesson/current-starter.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import type { Attempt } from '../../grading/attempts.ts'
import { readJson } from '../../grading/certify/json-file.ts'
import { applyAllowedExtraTime, gradeKey, selectLessonVariant, type GradedLesson } from '../../grading/grader.ts'
import { CLASS_RULES_FILE, COUNTED, type SchoolDownload } from '../../grading/intake/school-download.ts'
import type { UnusedInput } from '../../grading/intake/unused-inputs.ts'
import { listDiscardedEdits } from '../../grading/learner-files.ts'
import { listUnmatchedLearners, readTables, type Class, type ClassInputs } from '../../grading/read-class.ts'
import { Learners, type Delivery, type Learner } from '../../grading/roster/match-uploads.ts'
import { Roster } from '../../grading/roster/roster.ts'
import { listFiles } from '../../node/system/files.ts'
import { loadDownloadedCourse } from './course.ts'
import { DownloadedRules } from './downloaded-rules.ts'
import { classRulesSchema, learnerRulesSchema, TIMES_FILE, toRulesFile, type DownloadedCell } from './format.ts'

const AGAIN = 'Download the class’s work again, and grade it with the school’s version of Faultline.'

async function readRules<T>(file: string, schema: Parameters<typeof readJson<T>>[1]): Promise<T> {
  const read = await readJson(file, schema, AGAIN)
  if (read === null) throw new UsageError(`${file} is missing. ${AGAIN}`)
  return read
}

async function readWork(folder: string): Promise<Files> {
  const read = listFiles(folder).map(async (name) => [name, toFileContent(await readFile(path.join(folder, name)))])
  return overlay(Object.fromEntries(await Promise.all(read)))
}

function toDelivery({ folder, place }: SchoolDownload, name: string, cells: Record<string, DownloadedCell>): Delivery {
  const upload = {
    ...{ path: path.join(folder, COUNTED, name), place: path.join(place, COUNTED, name), isFolder: true },
    ...{
      owner: { platform: '' as const, name, number: '' },
      original: name,
      download: { path: folder, place, name: '' },
    },
  }
  return { uploads: [upload], found: Object.keys(cells).map((lesson) => ({ lesson })), rejected: [] }
}

async function toAttempt(
  download: SchoolDownload,
  { learner, lesson, randomRuns }: { learner: Learner; lesson: GradedLesson; randomRuns: number },
  { terms }: DownloadedCell,
  { id: _id, folder, vouchesForTime, isReplaced, doubt, ...work }: DownloadedCell['works'][number],
): Promise<Attempt> {
  const isThere = existsSync(path.join(download.folder, folder))
  const submitted = isThere ? await readWork(path.join(download.folder, folder)) : {}
  const graded = applyAllowedExtraTime(selectLessonVariant(lesson, submitted), submitted, vouchesForTime ? Infinity : 0)
  const [files, problem] = [withCurrentStarter(graded, submitted), isThere ? '' : 'its folder is missing']
  const isUnmarked = terms.marksMax > 0 && work.marks === undefined
  return {
    ...{ ...work, learner, lesson: lesson.lesson.id, place: path.join(download.place, folder), timeSource: 'table' },
    ...{ graded, files, problem, key: gradeKey(graded, files, problem, randomRuns), notes: [], latenessDoubt: '' },
    discarded: isReplaced || graded.lesson.sitting ? [] : listDiscardedEdits(graded, files),
    doubt: doubt ?? (isUnmarked ? 'it has yet to be marked in the school' : undefined),
  }
}

async function listAddedFolders({ folder, place }: SchoolDownload, names: readonly string[]): Promise<UnusedInput[]> {
  const [found, known] = [
    await readdir(path.join(folder, COUNTED)).catch(() => []),
    new Set(names.map((one) => one.normalize())),
  ]
  return found
    .filter((name) => !known.has(name.normalize()))
    .map((name) => ({ place: path.join(place, COUNTED, name), why: 'it was not handed in to the school' }))
}

function refuseOtherTimes({ folder }: SchoolDownload, { times = [], trustFileTimes }: ClassInputs): void {
  if (trustFileTimes || times.some((file) => path.resolve(file) !== path.resolve(folder, TIMES_FILE)))
    throw new UsageError('a school’s download includes the hand-in times, so omit --times and --trust-file-times.')
}

/** [GR17] Reads a class from its school's download, under the rules and decisions that it had there. */
export async function readDownloadedClass(download: SchoolDownload, inputs: ClassInputs): Promise<Class> {
  refuseOtherTimes(download, inputs)
  const ofClass = await readRules(path.join(download.folder, CLASS_RULES_FILE), classRulesSchema)
  const cells = new Map<Delivery, Record<string, DownloadedCell>>()
  for (const name of ofClass.learners) {
    const own = await readRules(path.join(download.folder, toRulesFile(name)), learnerRulesSchema)
    cells.set(toDelivery(download, name, own), own)
  }
  const { gradebook, rosters } = await readTables(inputs)
  const learners = new Learners([...cells.keys()], new Roster(rosters)).all
  const cellsOf = ({ submissions }: Learner) => submissions.map((one) => cells.get(one)!)
  const rules = new DownloadedRules(ofClass, new Map(learners.map((one) => [one, Object.assign({}, ...cellsOf(one))])))
  const { lessons, withheld, ...course } = await loadDownloadedCourse(rules.listBegunLessons(), ofClass.lessons, inputs)

  const [attempts, { randomRuns }] = [[] as Attempt[], inputs]
  for (const learner of learners)
    for (const [id, lesson] of lessons) {
      const cell = rules.cellOf(learner, id)
      for (const work of cell.works)
        attempts.push(await toAttempt(download, { learner, lesson, randomRuns }, cell, work))
    }
  return {
    ...{ ...course, learners, attempts, gradebook },
    rules: { lessons, withheld, randomRuns, decisions: rules, groups: rules },
    unused: await listAddedFolders(download, ofClass.learners),
    problems: [...course.problems, ...listUnmatchedLearners(learners, gradebook, rosters)],
    conclude: (results) => rules.addTotals(results, inputs.lesson === undefined),
  }
}
