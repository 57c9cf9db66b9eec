import type { Answer, Challenge } from '../../src/contract/defence.ts'
import {
  DEFAULT_TERMS,
  toDefenceId,
  type DefenceRoll,
  type MarkedDefence,
  type OwnDefence,
} from '../../src/contract/school-defences.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import type { Person, TestSchool } from './fixture.ts'

export const DEFENDED = '01-rest-apis/02-errors'
export const DEFENCE = toDefenceId(DEFENDED)

/** A new class, and what its instructor and its candidates can do about a defence. */
export async function defenceClass(test: TestSchool, { holdsResults = false } = {}) {
  const classId = await test.addClass()
  if (!holdsResults) await test.releaseAtOnce(classId, DEFENCE)
  const [instructor, path] = [await test.addPerson('instructor', classId), `/api/classes/${classId}`]
  const address = `${path}/defences/${DEFENDED}`
  const set = (where: string, body: object) => test.json(instructor, 'PUT', `${path}/${where}`, body)
  const roll = async () => (await test.json<DefenceRoll[]>(instructor, 'GET', `${path}/defences`))[0]!
  const blank = { extension: null, points: null, late: null, excused: false, comment: '' }
  const refusal = async (...request: Parameters<TestSchool['send']>) => {
    const response = await test.send(...request)
    return `${response.status} ${await response.text()}`
  }
  const rowsOf = ({ id }: Person) =>
    test.school.db.selectFrom('defence_sittings').selectAll().where('user_id', '=', id).orderBy('begun_at', 'desc')
  async function open(): Promise<string> {
    await test.json(instructor, 'PUT', `${address}/code`, { isOpen: true })
    return (await roll()).code!.text
  }
  return {
    ...{ classId, instructor, path, address, set, roll, refusal, open },
    schedule: (terms: object = {}) =>
      set(`defences/${DEFENDED}`, { ...DEFAULT_TERMS, opens: null, due: null, timeZone: null, ...terms }),
    decide: ({ id }: Person, decision: object) => set(`members/${id}/lessons/${DEFENCE}`, { ...blank, ...decision }),
    listed: async ({ id }: Person) => (await roll()).candidates.find((one) => one.id === id)!,
    /** The one that has not begun, or else the latest. */
    rowOf: (who: Person) => rowsOf(who).executeTakeFirstOrThrow(),
    enter: (who: Person, code: string) => refusal(who, 'POST', `${address}/entries`, { code }),
    own: (who: Person) => test.json<OwnDefence>(who, 'GET', address),
    standing: async (who: Person) =>
      (await test.json<LessonStanding[]>(who, 'GET', `${path}/standings`)).find(({ lesson }) => lesson === DEFENCE)!,
    /** Begins a sitting whose challenges are drawn. */
    async begin(who: Person) {
      await test.json(who, 'POST', `${address}/entries`, { code: await open() })
      const { id, challenges } = await rowsOf(who).where('begun_at', 'is not', null).executeTakeFirstOrThrow()
      const sitting = `${path}/defence-sittings/${id}`
      return {
        ...{ id, sitting },
        challenges: challenges as Challenge[],
        predict: (number: number, prediction: number, by = who) =>
          refusal(by, 'PUT', `${sitting}/predictions/${number}`, { prediction }),
        answer: (number: number, answer: Answer, by = who) =>
          refusal(by, 'PUT', `${sitting}/answers/${number}`, answer),
        result: (by = who) => test.json<MarkedDefence>(by, 'GET', `${sitting}/result`),
      }
    },
  }
}
