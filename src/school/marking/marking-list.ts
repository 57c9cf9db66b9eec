import type { MarkingList, MarkState } from '../../contract/school-marking.ts'
import { toNumberedPerson, toPerson } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { computeClassGrades, type ClassGrades } from '../grades/class-grades.ts'
import { markOf } from '../grades/facts.ts'
import { loadOriginals } from '../groups/holders.ts'
import { route } from '../http/route.ts'
import { requireSyllabusEntryParam } from '../teaching/path-params.ts'
import { loadRubric } from './rubrics.ts'

type Row = ClassGrades['rows'][number]

const MAX_REMARKS = 100

async function listRemarks(db: Db, marks: readonly number[]): Promise<string[]> {
  if (marks.length === 0) return []
  const rows = await db.selectFrom('marks').select('feedback').where('id', 'in', marks).orderBy('id', 'desc').execute()
  const texts = rows.flatMap(({ feedback }) => [
    ...feedback.text.split('\n'),
    ...feedback.comments.map(({ text }) => text),
  ])
  return [...Map.groupBy(texts, (text) => text.trim())]
    .filter(([text]) => text !== '')
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, MAX_REMARKS)
    .map(([text]) => text)
}

/** [SC117] */
export const MARKING_LIST_ROUTE = route({
  method: 'GET',
  path: '/api/classes/:class/marking/:part/:name',
  access: 'staff',
  async handle(call): Promise<MarkingList> {
    const [{ db }, classId, entry] = [call.school, call.inClass.id, requireSyllabusEntryParam(call)]
    const { rows } = await computeClassGrades(db, classId, [entry])
    const bestOf = ({ standings }: Row): string => standings[0]!.best!
    const markIn = (row: Row) => markOf(row.facts.get(entry.id)!, bestOf(row))
    const stateOf = (row: Row): MarkState =>
      markIn(row) === null ? 'unmarked' : markIn(row)!.submission === bestOf(row) ? 'marked' : 'outdated'
    const handedIn = rows.filter(({ standings: [own] }) => own!.best !== null && !own!.isExcused)
    const originalOf = await loadOriginals(db, classId, entry.id)
    const works = [...Map.groupBy(handedIn, (row) => originalOf(bestOf(row))).values()]
    const marks = works.flatMap(([first]) => markIn(first!) ?? [])
    const uses = Map.groupBy(
      marks.flatMap(({ items }) => items),
      (item) => item,
    )
    return {
      ...(await loadRubric(db, classId, entry.id)),
      uses: Object.fromEntries([...uses].map(([item, { length }]) => [item, length])),
      remarks: await listRemarks(
        db,
        marks.map(({ revision }) => revision),
      ),
      entries: works.map((members) => ({
        learner: toNumberedPerson(members[0]!.learner),
        partners: members.slice(1).map(({ learner }) => toPerson(learner)),
        state: members.map(stateOf).find((state) => state !== 'marked') ?? 'marked',
      })),
    }
  },
})
