/**
 * Prints how much of a course's model solutions fits into a learning platform's storage: `node tools/resume-sizes.ts
 * [COURSE]`.
 */
import { hashLessonId, writeResumeData, type ResumeData } from '../src/page/school/platform/adapters/resume-data.ts'
import { MAX_RESUME_DATA_LENGTH } from '../src/page/school/platform/adapters/session.ts'
import { writeDiff } from '../src/page/school/platform/adapters/work-diff.ts'
import { computeFileEdits } from '../src/contract/files.ts'
import { loadLessons } from '../src/course/lesson/load.ts'
import { ROOT } from '../src/node/system/paths.ts'

const SOME_DAY = Date.UTC(2027, 0, 1)
const lessons = (await loadLessons(process.argv[2] ?? ROOT)).map(({ lesson }) => lesson)

const results: ResumeData['results'] = new Map(
  lessons.map(({ id, points }) => [
    hashLessonId(id),
    { passed: 5, total: 5, points, pointsMax: points, finished: SOME_DAY },
  ]),
)
// Drills and exams have no model solution, and no draft.
const work: ResumeData['work'] = new Map(
  lessons
    .filter(({ sitting }) => sitting === undefined)
    .map(({ id, start, solution }, i) => {
      const diff = writeDiff({ variant: 0, edits: computeFileEdits(start, { ...start, ...solution }) }, [start])!
      return [hashLessonId(id), { version: { home: SOME_DAY / 1000 + i }, diff }]
    }),
)

const sizes = [...work.values()].map(({ diff }) => diff.length).sort((a, b) => a - b)
const lengthOf = (data: ResumeData): number => writeResumeData(data, Infinity).text.length
console.log(
  `${lessons.length} lessons, ${work.size} with a model solution: median ${sizes[sizes.length >> 1]}, largest ${sizes.at(-1)} characters`,
)
console.log(
  `all results: ${lengthOf({ results, work: new Map() })} characters; with all solutions: ${lengthOf({ results, work })}`,
)
for (const room of [4096, MAX_RESUME_DATA_LENGTH]) {
  const fits = (data: ResumeData): boolean => lengthOf(data) <= room
  const alone = [...work].filter((one) =>
    fits({ results: new Map([[one[0], results.get(one[0])!]]), work: new Map([one]) }),
  ).length
  const latest = [...work].filter((one) => fits({ results, work: new Map([one]) })).length
  const together = work.size - writeResumeData({ results, work }, room).leftOut.length
  console.log(`in ${room}: ${alone} fit alone, ${latest} beside all results, ${together} at the same time`)
}
