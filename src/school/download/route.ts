import { Readable } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { packTar } from 'modern-tar'
import { toFileBytes, type Files } from '../../contract/files.ts'
import { csvText, type Cell } from '../../grading/csv.ts'
import { CLASS_RULES_FILE, COUNTED } from '../../grading/intake/school-download.ts'
import { EXTRA_MINUTES } from '../../grading/lateness/submission-time-tables.ts'
import { findSittingRecord } from '../../grading/replay-sitting.ts'
import { listFormerLearners } from '../classes/former-learners.ts'
import type { Learner } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades, type ClassGrades } from '../grades/class-grades.ts'
import { NO_FACTS } from '../grades/facts.ts'
import { loadDropLowest } from '../grades/totals.ts'
import { getQueryParam } from '../http/fields.ts'
import { notFound, route } from '../http/route.ts'
import { describeCell, describeLessons } from './describe.ts'
import { TIMES_FILE, toRulesFile, type ClassRules } from './format.ts'

/** A row can hold megabytes. */
const AT_A_TIME = 20
/** Two empty blocks end a tar archive. */
const END = 1024

/** A name that every file system takes. The number, or else the start of the account's id, tells namesakes apart. */
const folderOf = ({ id, name, entry }: Learner): string =>
  `${name} (${entry?.studentNumber || id.slice(0, 8)})`.replaceAll(/[\\/:*?"<>|]|^[.\s]/g, '_')

async function entriesOf(folder: string, files: Files, mtime: Date): Promise<Uint8Array> {
  const entries = Object.entries(files).map(([path, file]) => {
    const body = toFileBytes(file)
    return { header: { name: folder + path, size: body.length, type: 'file' as const, mtime }, body }
  })
  return (await packTar(entries)).subarray(0, -END)
}

type Row = ClassGrades['rows'][number]

/** By submission. */
function listFolders({ learner, facts, standings }: Row): Map<string, string> {
  return new Map(
    standings.flatMap(({ lesson, best }) =>
      (facts.get(lesson)?.handIns ?? []).map(({ id }, i) => {
        const own = `${folderOf(learner)}/${lesson}`
        return [id, id === best ? `${COUNTED}/${own}/` : `other/${own}/${i + 1}/`] as const
      }),
    ),
  )
}

function describeLearner({ lessons, written }: ClassGrades, row: Row, folders: Map<string, string>, now: number) {
  const { learner, facts, standings } = row
  const cells = lessons.flatMap((lesson, i) => {
    const [{ id }, standing] = [lesson.entry, standings[i]!]
    if (standing === lesson.blank) return []
    const said = written.about(learner.id, id)
    return [
      [id, describeCell(lesson, [facts.get(id) ?? NO_FACTS, said, learner.accommodation], standing, folders, now)],
    ]
  })
  return Object.fromEntries(cells)
}

/** `all`: the grades of the class's present learners, and those of its former ones. */
async function* archiveOf(db: Db, rules: ClassRules, all: ClassGrades[], now: number): AsyncGenerator<Uint8Array> {
  const times: Cell[][] = [['learner', 'lesson', 'submitted', EXTRA_MINUTES]]
  const entryOf = (name: string, text: string) => entriesOf('', { [name]: text }, new Date(now))
  yield entryOf(CLASS_RULES_FILE, JSON.stringify(rules))
  for (const grades of all)
    for (const row of grades.rows) {
      const [name, folders] = [folderOf(row.learner), listFolders(row)]
      const extraMinutes = new Map<string | null, number | undefined>()
      yield entryOf(toRulesFile(name), JSON.stringify(describeLearner(grades, row, folders, now)))
      for (const ids = [...folders.keys()]; ids.length > 0; await nextTurn()) {
        const some = db
          .selectFrom('submissions')
          .select(['id', 'files', 'at'])
          .where('id', 'in', ids.splice(0, AT_A_TIME))
        for (const { id, files, at } of await some.execute()) {
          extraMinutes.set(id, findSittingRecord(files)?.extraMinutes)
          yield entriesOf(folders.get(id)!, files, at)
        }
      }
      // A sitting that states extra time has a grade, and so can be the best, only if the school assembled it.
      for (const { lesson, best, handedIn } of row.standings) {
        if (handedIn === null) continue
        const submitted = new Date(handedIn).toISOString().replace(/\.\d+/, '')
        times.push([name, lesson, submitted, extraMinutes.get(best) ?? ''])
      }
    }
  yield entryOf(TIMES_FILE, csvText(times))
  yield new Uint8Array(END)
}

/** [SC62] Every submission of a class, or of the `lesson` in the query. A zip could hold only 65,535 files. */
export const ALL_WORK_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/work.tar.gz',
  access: 'staff',
  async handle({ school, inClass, request }) {
    const [{ db, syllabus }, now, asked] = [school, school.now(), getQueryParam(request, 'lesson')]
    const lessons = [...syllabus.values()].filter(({ id }) => asked === '' || id === asked)
    if (lessons.length === 0) throw notFound('lesson')
    const present = await computeClassGrades(db, inClass.id, lessons)
    const all = [present, await computeClassGrades(db, inClass.id, lessons, await listFormerLearners(db, inClass.id))]
    const rules: ClassRules = {
      ...{ format: 'faultline-class', version: 1, dropLowest: await loadDropLowest(school, inClass.id) },
      lessons: await describeLessons(school, inClass.id, present.lessons, now),
      learners: all.flatMap(({ rows }) => rows.map(({ learner }) => folderOf(learner))),
    }
    const archive = Readable.from(archiveOf(db, rules, all, now), { objectMode: false })
    const packed = (Readable.toWeb(archive) as ReadableStream).pipeThrough(new CompressionStream('gzip'))
    return new Response(packed, { headers: { 'content-type': 'application/gzip' } })
  },
})
