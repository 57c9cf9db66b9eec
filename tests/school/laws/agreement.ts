import { expect } from 'vitest'
import type { ExplainedTotal } from '../../../src/contract/scheme.ts'
import type { OwnStanding, OwnSubmission } from '../../../src/contract/school-learner.ts'
import { TOTAL } from '../../../src/contract/school-lti.ts'
import { parseCsv } from '../../../src/grading/csv.ts'
import { sendScores } from '../term/jobs.ts'
import { readPasses } from './no-worse.ts'
import { nameOf, type Play, type Row } from './play.ts'
import type { Who } from './steps.ts'
import type { Tally } from './tally.ts'

/** [SC163] Wherever a grade is shown, it is the gradebook's, or the place says that it is pending. */

/** One learner, as the gradebook and their own page show them. */
interface Learner {
  who: Who
  row: Row
  standings: OwnStanding[]
}

async function comparePage(play: Play, { who, row, standings }: Learner): Promise<void> {
  const { cells, ...total } = row
  const what = `[SC163] the page of ${nameOf(who)}`
  expect(total, `${what}: the total`).toMatchObject(await play.read<ExplainedTotal>(who, `${play.pathOf(who)}/total`))
  for (const lesson of Object.keys(row.lessons)) {
    const own = standings.find((one) => one.lesson === lesson)
    expect(own?.points ?? null, `${what}: ${lesson}`).toBe(own?.isHeld ? null : (cells[lesson]?.points ?? null))
  }
}

/** Returns a function that gives a learner's cell by its heading. */
async function readFile(play: Play, who: Who, file: string): Promise<(heading: string) => string> {
  const text = await play.readText('instructor', `${play.pathOf(who)}/${file}`)
  const [head, ...body] = parseCsv(text, ',').map(({ cells }) => cells)
  const own = body.filter(([name]) => name === nameOf(who))
  expect(own, `[SC163] the rows of ${nameOf(who)} in ${file}`).toHaveLength(1)
  return (heading) => String(own[0]![head!.indexOf(heading)] ?? '')
}

/** [SC142] */
const isInDoubt = ({ lessons }: Row): boolean => Object.values(lessons).includes('doubt')

const headingOf = ({ title, pointsMax }: OwnStanding): string => `${title} (${pointsMax})`

async function compareFile(play: Play, { who, row, standings }: Learner): Promise<void> {
  const [under, what] = [await readFile(play, who, 'gradebook.csv'), `[SC163] the file's row of ${nameOf(who)}`]
  expect([under('Total'), under('Out of')], what).toEqual(
    isInDoubt(row) ? ['', ''] : [row.total, row.outOf].map(String),
  )
  for (const own of standings) {
    const [cell, written] = [row.cells[own.lesson], under(headingOf(own))]
    const isPending = under('Not final').includes(own.title)
    if (!(isPending && written === ''))
      expect(written, `${what}: ${own.lesson}`).toBe(cell?.isExcused ? 'EX' : String(cell?.points ?? ''))
    if (written !== '' && ['held', 'pending', 'doubt', 'not-due'].includes(row.lessons[own.lesson]!))
      expect(isPending, `${what} says that ${own.lesson} is not in the total`).toBe(true)
  }
}

/** Returns whether it has any figure. */
async function comparePlatform(play: Play, { who, row, standings }: Learner): Promise<boolean> {
  const scoreIn = (lesson: string) => play.campus.scoreOf(play.homes[who], lesson, play.learners[who].id)
  const [under, what] = [await readFile(play, who, 'gradebook.csv'), `[SC163] the platform's score of ${nameOf(who)}`]
  expect(scoreIn(TOTAL), `${what}: the total`).toEqual(
    row.outOf === 0 || isInDoubt(row) ? null : [row.total, row.outOf],
  )
  for (const own of standings) {
    // It gets what the learner sees, unless that is so incomplete that the file leaves it out.
    const isSent = own.points !== null && under(headingOf(own)) !== ''
    expect(scoreIn(own.lesson), `${what}: ${own.lesson}`).toEqual(isSent ? [own.points, own.pointsMax] : null)
  }
  return standings.some(({ lesson }) => scoreIn(lesson) !== null)
}

/** Work of which none has a result is no 0, in any place, unless an instructor has decided. Returns whether there is any. */
async function expectDoubtKept(play: Play, { who, row, standings }: Learner): Promise<boolean> {
  let hasDoubt = false
  for (const own of standings) {
    const { lesson, title } = own
    const cell = row.cells[lesson]
    if (cell?.isOverridden || cell?.isExcused || own.isRetired || !play.secrets.lessons.includes(lesson)) continue
    const all = await play.read<OwnSubmission[]>(who, `/api/account/submissions/${lesson}`)
    const results = all.filter(({ classId }) => classId === play.homes[who]).map(({ result }) => result)
    if (results.length === 0 || results.some((result) => result && !result.isUngraded)) continue
    const files = [await readFile(play, who, 'gradebook.csv'), await readFile(play, who, 'gradebook-moodle.csv')]
    const seen = {
      isInTotal: ['counted', 'dropped', 'bonus'].includes(row.lessons[lesson]!),
      exported: files.map((under) => under(headingOf(own))),
      isExplained: files[0]!('Not final').includes(title),
      sent: play.campus.scoreOf(play.homes[who], lesson, play.learners[who].id),
      isCertified: !(await readPasses(play, who)).missing.some((text) => text.startsWith(title)),
    }
    const expected = { isInTotal: false, exported: ['', ''], isExplained: true, sent: null, isCertified: false }
    expect(seen, `[SC163] the work without a result of ${nameOf(who)} in ${lesson}`).toEqual(expected)
    hasDoubt ||= results.some((result) => result?.isUngraded)
  }
  return hasDoubt
}

export async function expectAgreement(play: Play, tally: Tally): Promise<void> {
  await sendScores(play.test.school)
  const book = await play.gradebook()
  // Of those who have nothing in the gradebook, one is enough.
  const idle = play.members.filter((who) => Object.keys(book[who]!.cells).length === 0)
  for (const who of play.members.filter((one) => idle.indexOf(one) <= 0)) {
    const standings = await play.read<OwnStanding[]>(who, `${play.pathOf(who)}/standings`)
    const learner = { who, row: book[who]!, standings }
    await comparePage(play, learner)
    await compareFile(play, learner)
    tally.add('pages and file agree', learner.row.total > 0)
    tally.add('platform agrees', await comparePlatform(play, learner))
    tally.add('doubt', await expectDoubtKept(play, learner))
  }
}
