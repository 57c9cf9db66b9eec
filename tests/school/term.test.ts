import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { OwnFeedback } from '../../src/contract/school-marking.ts'
import type { ClassOverview, GradePage, Offer, Roster } from '../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { parseCsv } from '../../src/grading/csv.ts'
import { Grader } from '../../src/grading/grader.ts'
import { startPlatform } from './lti-platform.ts'
import { gradeByQuality } from './term/course.ts'
import { drawEvents } from './term/deck.ts'
import { isUnanswered } from './term/marking-events.ts'
import { hasDoubtInTotal, totalOf } from './term/model-total.ts'
import { gradeOf, isExam, isHeld, isOpen, maximumOf, takesWork, type Lesson } from './term/model.ts'
import type { Student } from './term/section.ts'
import { Term } from './term/term.ts'

/** To search further: TERMS=20 FIRST_TERM=100 npx vitest run tests/school/term */
const [TERMS, FIRST] = [Number(process.env['TERMS'] ?? 1), Number(process.env['FIRST_TERM'] ?? 1)]

/** The page of grades, the class's first page, its former learners and the CSV file. */
async function compareInstructorsView(term: Term): Promise<void> {
  const { inGradebook: lessons, members, owner } = term
  const rowOf = (student: Student, isFile = false) => ({
    name: student.name,
    cells: lessons
      .map((lesson) => gradeOf(student, lesson))
      .map(({ points, isExcused, waitsFor }) =>
        isExcused ? 'EX' : String((isFile && waitsFor ? null : points) ?? ''),
      ),
    ...(isFile && hasDoubtInTotal(student, term) ? { total: '', outOf: '' } : totalOf(student, term)),
  })

  const page = await term.json<GradePage>(owner, 'GET', `${term.path}/grades`)
  const shown = page.rows.map(({ name, cells, total, outOf }) => {
    const texts = lessons.map(({ id }) => (cells[id]?.isExcused ? 'EX' : String(cells[id]?.points ?? '')))
    return { name, cells: texts, total, outOf }
  })
  expect(shown, 'the gradebook').toEqual(members.map((one) => rowOf(one)))
  expect(page.rows.map(({ deleted }) => deleted !== null)).toEqual(members.map(({ account }) => account.isDeleted))

  const overview = await term.json<ClassOverview>(owner, 'GET', `${term.path}/overview`)
  const finished = overview.attention.find(({ kind }) => kind === 'certificate')?.learners ?? []
  for (const student of members.filter((one) => finished.some(({ name }) => name === one.name)))
    expect(lessons.filter((lesson) => takesWork(lesson) && !gradeOf(student, lesson).passes)).toEqual([])
  const asking = overview.attention.flatMap(({ kind, learners = [] }) => (kind === 'question' ? learners : []))
  const open = lessons.flatMap(({ key }) =>
    members.flatMap(({ name, questions }) => (questions[key] ?? []).filter(isUnanswered).map(() => name)),
  )
  expect(asking.map(({ name }) => name).sort()).toEqual(open.sort())
  for (const lesson of lessons)
    expect(overview.lessons.find((one) => one.lesson === lesson.id)).toMatchObject({
      pointsMax: maximumOf(lesson),
      grades: { count: members.filter((student) => gradeOf(student, lesson).points !== null).length },
    })

  const people = await term.json<Roster>(owner, 'GET', `${term.path}/members`)
  expect(
    people.former.map(({ name, total }) => ({ name, ...total })),
    'the former learners',
  ).toEqual(term.former.map((one) => ({ name: one.name, ...totalOf(one, term) })))

  const csv = await (await term.send(owner, 'GET', `${term.path}/gradebook.csv`)).text()
  const [head, ...body] = parseCsv(csv, ',').map(({ cells }) => cells)
  const columns = lessons.map((lesson) =>
    head!.indexOf(`${isExam(lesson) ? 'The word exam' : `Lesson ${lesson.key}`} (${maximumOf(lesson)})`),
  )
  const exported = body
    .filter(([, account]) => account !== '')
    .map((cells) => {
      const [total, outOf] = ['Total', 'Out of']
        .map((title) => cells[head!.indexOf(title)])
        .map((cell) => cell && Number(cell))
      return { name: cells[0], cells: columns.map((column) => cells[column] ?? ''), total, outOf }
    })
  expect(exported, 'the CSV file').toEqual([...members, ...term.former].map((one) => rowOf(one, true)))
}

async function compareScores(term: Term): Promise<void> {
  for (const student of term.members) {
    const expectScore = (column: string, figure: number[] | null): void => {
      const last = term.platform.scores.findLast(
        ({ at, userId }) => at === `/${term.section.name}/${column}/scores` && userId === student.account.subject,
      )
      const sent = last?.['scoreGiven'] === undefined ? null : [last['scoreGiven'], last['scoreMaximum']]
      expect(sent, `the platform's score of ${student.name} in ${column}`).toEqual(figure)
    }
    for (const lesson of term.lessons) {
      const { points, waitsFor } = gradeOf(student, lesson)
      const isSent = points !== null && waitsFor === null && !isHeld(student, lesson, term.time)
      expectScore(lesson.key, isSent ? [points, maximumOf(lesson)] : null)
    }
    const { total, outOf } = totalOf(student, term)
    expectScore('total', outOf === 0 || hasDoubtInTotal(student, term) ? null : [total, outOf])
  }
}

async function compareLearnersTotals(term: Term): Promise<void> {
  for (const student of term.members.filter(({ account }) => !account.isDeleted)) {
    const shown = await term.json(await term.sessionOf(student.account.id!), 'GET', `${term.path}/total`)
    expect(shown, `the total that ${student.name} sees`).toMatchObject(totalOf(student, term))
  }
}

/** Returns how many certificates the learner has earned. */
async function compareLearnersView(term: Term, student: Student): Promise<number> {
  const who = await term.sessionOf(student.account.id!)
  const isShown = (lesson: Lesson): boolean => !isHeld(student, lesson, term.time)
  const standings = await term.json<LessonStanding[]>(who, 'GET', `${term.path}/standings`)
  expect(term.lessons.map(({ id }) => standings.find(({ lesson }) => lesson === id)?.points ?? null)).toEqual(
    term.lessons.map((lesson) => (isShown(lesson) ? gradeOf(student, lesson).points : null)),
  )
  for (const lesson of term.inGradebook.filter(({ key }) => student.work[key]?.some(({ mark }) => mark))) {
    const { mark } = await term.json<OwnFeedback>(who, 'GET', `${term.path}/feedback/${lesson.id}`)
    expect(mark !== null).toBe(isShown(lesson))
  }
  const served = term.lessons.filter(({ isServed }) => isServed)
  const passes = (lessons: typeof served) =>
    lessons.every((one) => gradeOf(student, one).passes && isOpen(one, term.time) && isShown(one))
  const [homework, exam] = [passes(served.filter((one) => !isExam(one))), passes(served.filter(isExam))]
  const earned = [homework, exam, homework && exam && !term.section.holdsCertificate, exam]
  const offers = await term.json<Offer[]>(who, 'GET', `${term.path}/offers`)
  expect(offers.map(({ missing }) => missing.length === 0)).toEqual(earned)
  const asked = await term.send(who, 'POST', `${term.path}/badges`, { offer: offers[2]!.id })
  // Each deletion of the account withdraws the certificate, and only so many are issued.
  if (!(await asked.text()).includes('withdrawn')) expect(asked.ok).toBe(earned[2])
  return earned.filter(Boolean).length
}

async function compareSections(term: Term): Promise<void> {
  await term.sendScores()
  for (term.section of [term.other, term.section]) {
    await compareInstructorsView(term)
    await compareLearnersTotals(term)
    await compareScores(term)
  }
}

/** These have found bugs that no other test shows. */
const REGRESSIONS = process.env['TERMS'] ? [] : [6, 15]

it.each([...Array.from({ length: TERMS }, (_, i) => FIRST + i), ...REGRESSIONS])(
  '[SC4] [SC5] [SC6] [SC7] [SC8] [SC9] [SC17] [SC25] [SC26] [SC27] [SC38] [SC39] [SC45] [SC60] [SC110] [SC111] [SC112] [SC113] [SC115] [SC117] [SC118] [SC120] [SC121] [SC122] [SC123] [SC125] term %i agrees with the model after every event',
  { timeout: 600_000 },
  async (seed) => {
    const grade = vi
      .spyOn(Grader.prototype, 'grade')
      .mockImplementation(async (graded, files) => gradeByQuality(graded, files))
    const [root, platform] = [fs.mkdtempSync(path.join(os.tmpdir(), 'term-')), await startPlatform()]
    const term = new Term(seed, root, platform)
    onTestFinished(async () => {
      grade.mockRestore()
      await term.school.close()
      platform.close()
      fs.rmSync(root, { recursive: true })
    })
    await term.begin()
    let [step, certificates] = [0, 0]
    for (const [name, event] of drawEvents(term)) {
      step++
      term.time += 1
      term.forgetRates()
      term.owner = await term.sessionOf(term.owner.id)
      try {
        await event(term)
        await compareSections(term)
        const student = term.dice.one(term.members)
        if (student && !student.account.isDeleted && step % 2 === 0)
          certificates += await compareLearnersView(term, student)
      } catch (error) {
        ;(error as Error).message =
          `after event ${step}, ${name}, in section ${term.section.name}: ${(error as Error).message}`
        throw error
      }
    }
    expect(certificates).toBeGreaterThan(0)
  },
)
