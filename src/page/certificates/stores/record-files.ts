import { UNSUPERVISED_DEFENCE } from '../../../course/certify/account.ts'
import { applyEdits, type Files, type Lesson, type LessonCard } from '../../shared/stores/contract.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'

const nameOf = (lessonId: string): string => lessonId.slice(lessonId.indexOf('/') + 1)

/** Returns a lesson's folder in a record. Lessons from different parts may have the same name. */
const folderOf = (lessonId: string, cards: readonly LessonCard[]): string =>
  cards.some(({ id }) => id !== lessonId && nameOf(id) === nameOf(lessonId))
    ? lessonId.replace('/', '-')
    : nameOf(lessonId)

/**
 * Returns a finished part of the course as files: a project for each lesson as it passed, with the results of its
 * checks. `faultline test` can grade each again.
 */
export async function buildRecordFiles(
  name: string,
  cards: readonly LessonCard[],
  byLesson: Readonly<Record<string, LessonProgress>>,
  loadLesson: (id: string) => Promise<Lesson>,
): Promise<Files> {
  const files: Files = {}
  const lessons = []
  for (const { id, title } of cards) {
    const { work, points, pointsMax, finished, aid, defences } = byLesson[id] ?? {}
    if (work === undefined) continue
    const { edits, ...verdict } = work
    const folder = folderOf(id, cards)
    const project = applyEdits((await loadLesson(id)).start, edits)
    for (const [path, file] of Object.entries(project)) files[`${folder}/${path}`] = file
    lessons.push({
      lesson: id,
      title,
      folder,
      finished: finished === undefined ? null : new Date(finished).toISOString(),
      points,
      pointsMax,
      ...(aid && { aid }),
      ...(defences && {
        defences: defences.map(({ at, ...score }) => ({
          finished: new Date(at).toJSON(),
          ...score,
          isSupervised: false,
        })),
      }),
      ...verdict,
    })
  }
  const commands = lessons.map(({ folder, lesson }) => `npx faultline test ${folder} --lesson lessons/${lesson}`)
  return {
    ...files,
    'record.json': `${JSON.stringify({ format: 'faultline-record', version: 1, name, lessons }, null, 2)}\n`,
    'README.txt': `The work of ${name === '' ? 'a learner' : name}, as it passed all checks in their browser.\n\nAnyone can grade the work again.\nPut one or more of these zips into a folder, and run in the folder of the course:\n\nnpx faultline grade FOLDER --out results\n\nOr unpack this one there, and run:\n\n${commands.join('\n')}\n\nrecord.json lists the checks that passed. The same files, lesson and\nlibraries give the same hashes: faultline test DIR --json prints them.\n\nIts "aid" says whether a lesson was passed with the model solution, and is\nabsent where that was not recorded. That and the "defences" are as the\nlearner's browser recorded them, which grading cannot confirm.\n${UNSUPERVISED_DEFENCE}\n`,
  }
}
