import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { ClassOverview, GradePage, Offer } from '../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { parseCsv } from '../../src/grading/csv.ts'
import { Grader } from '../../src/grading/grader.ts'
import { signIn } from '../../src/school/accounts/sessions.ts'
import { startPlatform } from './lti-platform.ts'
import { gradeByQuality } from './term/course.ts'
import { EVENTS } from './term/events.ts'
import { cents, gradeOf, isExam, isOpen, maximumOf } from './term/model.ts'
import { Term, type Student } from './term/term.ts'

/** To search further: TERMS=20 FIRST_TERM=100 npx vitest run tests/school/term */
const [TERMS, FIRST] = [Number(process.env['TERMS'] ?? 1), Number(process.env['FIRST_TERM'] ?? 1)]
const EVENTS_IN_A_TERM = 120

const membersOf = ({ students }: Term): Student[] =>
  students.filter(({ id }) => id !== null).sort((a, b) => a.name.localeCompare(b.name))

/** The page of grades, the class's first page and the CSV file. */
async function compareInstructorsView(term: Term): Promise<void> {
  const { lessons, owner } = term
  const rows = membersOf(term).map((student) => ({
    student,
    grades: lessons.map((lesson) => gradeOf(student, lesson)),
  }))
  const counting = lessons.filter((_, i) =>
    rows.some(({ grades }) => grades[i]!.points !== null || grades[i]!.isExcused),
  )
  const expected = rows.map(({ student, grades }) => ({
    name: student.name,
    cells: grades.map(({ points, isExcused }) => (isExcused ? 'EX' : String(points ?? ''))),
    total: cents(grades.reduce((sum, { points }) => sum + (points ?? 0), 0)),
    outOf: counting.reduce((sum, lesson) => sum + (gradeOf(student, lesson).isExcused ? 0 : maximumOf(lesson)), 0),
  }))

  const page = await term.json<GradePage>(owner, 'GET', `${term.path}/grades`)
  const shown = page.rows.map(({ name, cells, total, outOf }) => {
    const texts = lessons.map(({ id }) => (cells[id]?.isExcused ? 'EX' : String(cells[id]?.points ?? '')))
    return { name, cells: texts, total, outOf }
  })
  expect(shown).toEqual(expected)
  expect(page.rows.map(({ deleted }) => deleted !== null)).toEqual(rows.map(({ student }) => student.isDeleted))

  const overview = await term.json<ClassOverview>(owner, 'GET', `${term.path}/overview`)
  const finished = overview.attention.find(({ kind }) => kind === 'certificate')?.learners ?? []
  for (const { student } of rows.filter((row) => finished.some(({ name }) => name === row.student.name)))
    expect(lessons.filter((lesson) => lesson.isServed && !gradeOf(student, lesson).passes)).toEqual([])
  for (const lesson of counting)
    expect(overview.lessons.find((one) => one.lesson === lesson.id)).toMatchObject({
      pointsMax: maximumOf(lesson),
      grades: { count: rows.filter(({ student }) => gradeOf(student, lesson).points !== null).length },
    })

  const csv = await (await term.send(owner, 'GET', `${term.path}/gradebook.csv`)).text()
  const [head, ...body] = parseCsv(csv, ',').map(({ cells }) => cells)
  const columns = lessons.map((lesson) =>
    head!.indexOf(`${isExam(lesson) ? 'The word exam' : `Lesson ${lesson.key}`} (${maximumOf(lesson)})`),
  )
  const exported = body
    .filter(([, account]) => account !== '')
    .map((cells) => {
      const [total, outOf] = ['Total', 'Out of'].map((title) => Number(cells[head!.indexOf(title)]))
      return { name: cells[0], cells: columns.map((column) => cells[column] ?? ''), total, outOf }
    })
  expect(exported).toEqual(expected)
}

async function compareScores(term: Term): Promise<void> {
  await term.sendScores()
  for (const student of membersOf(term))
    for (const lesson of term.lessons) {
      const { points } = gradeOf(student, lesson)
      const last = term.platform.scores.findLast(
        ({ at, userId }) => at === `/${lesson.key}/scores` && userId === student.subject,
      )
      const figure = last?.['scoreGiven'] === undefined ? null : [last['scoreGiven'], last['scoreMaximum']]
      expect(figure, `${student.name} in ${lesson.key}`).toEqual(points === null ? null : [points, maximumOf(lesson)])
    }
}

/** Returns how many certificates the learner has earned. */
async function compareLearnersView(term: Term, student: Student): Promise<number> {
  const who = await term.launch(student)
  const standings = await term.json<LessonStanding[]>(who, 'GET', `${term.path}/standings`)
  expect(term.lessons.map(({ id }) => standings.find(({ lesson }) => lesson === id)?.points ?? null)).toEqual(
    term.lessons.map((lesson) => gradeOf(student, lesson).points),
  )
  const served = term.lessons.filter(({ isServed }) => isServed)
  const passes = (lessons: typeof served) =>
    lessons.every((one) => gradeOf(student, one).passes && isOpen(one, term.time))
  const [homework, exam] = [passes(served.filter((one) => !isExam(one))), passes(served.filter(isExam))]
  const earned = [homework, exam, homework && exam && !term.holdsCertificate, exam]
  const offers = await term.json<Offer[]>(who, 'GET', `${term.path}/offers`)
  expect(offers.map(({ missing }) => missing.length === 0)).toEqual(earned)
  const asked = await term.send(who, 'POST', `${term.path}/badges`, { offer: offers[2]!.id })
  // Each deletion of the account withdraws the certificate, and only so many are issued.
  if (!(await asked.text()).includes('withdrawn')) expect(asked.ok).toBe(earned[2])
  return earned.filter(Boolean).length
}

it.each(Array.from({ length: TERMS }, (_, i) => FIRST + i))(
  '[SC4] [SC5] [SC6] [SC7] [SC8] [SC9] [SC17] [SC25] [SC26] [SC27] [SC38] [SC39] [SC45] [SC60] term %i agrees with the model after every event',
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
    let certificates = 0
    for (let step = 1; step <= EVENTS_IN_A_TERM; step++) {
      const event = term.dice.one(EVENTS)
      term.time += 1
      term.forgetRates()
      term.owner.token = (await signIn(term.school.db, term.owner.id, term.time)).token
      try {
        await event(term)
        await compareInstructorsView(term)
        if (term.dice.chance(0.5)) await compareScores(term)
        const student = term.dice.one(term.students)
        if (student.id !== null && !student.isDeleted) certificates += await compareLearnersView(term, student)
      } catch (error) {
        ;(error as Error).message = `after event ${step}, ${event.name}: ${(error as Error).message}`
        throw error
      }
    }
    await compareScores(term)
    expect(certificates).toBeGreaterThan(0)
  },
)
