import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import type { Regrade, RegradeEffect } from '../../../src/contract/school-teach.ts'
import { NO_REPORT } from '../../../src/contract/sitting.ts'
import { SECOND } from '../../../src/lib/time.ts'
import type { Person } from '../fixture.ts'
import { nearEvening, today } from './calendar.ts'
import { QUALITY } from './course.ts'
import {
  attemptsOf,
  DAY,
  eveningOf,
  gradeOf,
  HOUR,
  isOpen,
  maximumOf,
  MINUTE,
  resultOf,
  takesWork,
  type HandIn,
  type Lesson,
  type Rules,
} from './model.ts'
import { someScheme } from './scheme-events.ts'
import { NAMES, shareCourse, type Section, type Student } from './section.ts'
import type { Event, Term } from './term.ts'

const QUALITIES = [0, 1, 2, 3, 3]
const allHandIns = ({ sections }: Term): HandIn[] => sections.flatMap(({ handIns }) => handIns)
const countWaiting = (term: Term, { name }: Student): number =>
  allHandIns(term).filter(({ owner, result }) => owner === name && result === 'waiting').length

function addHandIn(
  term: Term,
  { name }: Student,
  { key }: Lesson,
  work: Pick<HandIn, 'at' | 'files' | 'quality'>,
): void {
  term.section.handIns.push({ isFree: false, ...work, lesson: key, owner: name, result: 'waiting' })
}

function someRules(term: Term, mayOpen: boolean): Rules {
  const { one, chance } = term.dice
  const due = chance(0.8) ? nearEvening(term) : null
  const [late, penaltyPerDay] = one([
    [1, 0],
    [0, 0],
    [0.5, 0],
    [0.5, 0.1],
    [0, 0.25],
  ] as const)
  return {
    opens: mayOpen && due !== null && chance(0.3) ? due - DAY : null,
    due,
    late,
    penaltyPerDay,
    attempts: one([null, 1, 1, 2]),
  }
}

/** The grades of all members, in the model. */
function gradesOf(sections: readonly Section[]): Map<string, string> {
  const grades = new Map<string, string>()
  for (const { path, students, lessons } of sections)
    for (const student of students.filter(({ place }) => place === 'member'))
      for (const lesson of lessons) {
        const { points, isExcused } = gradeOf(student, lesson)
        const grade = isExcused ? 'excused' : points === null ? 'none' : `${points}/${maximumOf(lesson)}`
        grades.set(`${path} ${student.name} ${lesson.key}`, grade)
      }
  return grades
}
const changedSince = (before: Map<string, string>, after: Map<string, string>): string[] =>
  [...after.keys()].filter((cell) => before.get(cell) !== after.get(cell)).sort()

export const timePasses: Event = async (term) => {
  const evening = eveningOf(today(term) + 1)
  const edge = evening + term.dice.one([0, 59_000, 60_000, HOUR / 2, -HOUR / 2])
  term.time = Math.max(term.time, term.dice.chance(0.7) ? edge : term.time + 5 * HOUR)
}

export const handIn: Event = async (term) => {
  const { one, chance } = term.dice
  const [student, lesson, quality] = [one(term.students), one(term.homework), one(QUALITIES)]
  await submit(term, student, lesson, quality, one(['first', 'second']))
  if (chance(0.7)) await graderWorks(term)
}

/** Work of the same quality and `variant` has the same files. */
export async function submit(
  term: Term,
  student: Student,
  lesson: Lesson,
  quality: number,
  variant: string,
): Promise<void> {
  const files = `${quality} ${variant}`
  const who = await term.launch(student)
  const request = [
    who,
    'PUT',
    `${term.path}/submissions/${randomUUID()}`,
    { lesson: lesson.id, files: { [QUALITY]: files } },
  ] as const
  const status = !takesWork(lesson)
    ? 422
    : !isOpen(lesson, term.time)
      ? 409
      : countWaiting(term, student) >= 3
        ? 429
        : 200
  expect((await term.send(...request)).status).toBe(status)
  if (status !== 200) return
  // The response was lost.
  if (term.dice.chance(0.2)) await term.json(...request)
  addHandIn(term, student, lesson, { at: term.time, files, quality })
}

export const graderWorks: Event = async (term) => {
  await term.gradeAll()
  for (const one of allHandIns(term).filter(({ result }) => result === 'waiting')) {
    const lesson = term.lessons.find(({ key }) => key === one.lesson)!
    one.result = lesson.isServed ? resultOf(lesson, one.quality) : 'no grade'
  }
}

async function finishSitting(term: Term, who: Person, address: string, quality: number): Promise<void> {
  await term.json(who, 'PUT', `${address}/device`, { device: 'own' })
  if (term.dice.chance(0.2)) await term.start()
  const news = { device: 'own', from: 0, commands: [], now: quality * SECOND, goal: 0, paused: 0, report: NO_REPORT }
  await term.json(who, 'POST', `${address}/news`, { ...news, isHandedIn: true })
}

export const sitExam: Event = async (term) => {
  await graderWorks(term)
  const [student, exam, quality] = [term.dice.one(term.students), term.lessons.at(-1)!, term.dice.one(QUALITIES)]
  const [who, sittings] = [await term.launch(student), student.work[exam.key] ?? []]
  const response = await term.send(who, 'POST', `${term.path}/sittings`, { lesson: exam.id })
  const used = new Set(sittings.map(({ files }) => files)).size
  expect(response.status).toBe(isOpen(exam, term.time) && used < attemptsOf(student, exam) ? 200 : 409)
  if (!response.ok) return
  const { id } = (await response.json()) as { id: string }
  // The candidate uses all of their extra time, which makes no sitting late.
  const at = term.time + term.dice.one([0, 5]) * MINUTE
  term.time = at + ((student.decided[exam.key]?.extraMinutes ?? 0) + student.standing.extraMinutes) * MINUTE
  await finishSitting(term, who, `${term.path}/sittings/${id}`, quality)
  addHandIn(term, student, exam, { at, files: id, quality })
}

export const reopenSitting: Event = async (term) => {
  await graderWorks(term)
  const student = term.dice.one(term.students)
  const sittings = student.work['exam'] ?? []
  // That is the one which began last.
  const latest = [...new Set(sittings.map(({ files }) => files))].at(-1)
  const last = sittings.findLast(({ files }) => files === latest)
  if (last === undefined) return
  const [who, address, quality] = [
    await term.launch(student),
    `${term.path}/sittings/${latest}`,
    Math.min(last.quality + 1, 3),
  ]
  await term.json(term.owner, 'POST', `${address}/reopenings`, { minutes: 5, reason: 'A power cut.' })
  await term.json(who, 'POST', `${address}/continuation`)
  await finishSitting(term, who, address, quality)
  addHandIn(term, student, term.lessons.at(-1)!, { ...last, at: term.time, quality })
}

export async function changeRules(term: Term, all: readonly (readonly [Lesson, Rules | null])[]): Promise<void> {
  for (const [lesson, rules] of all) lesson.own = rules
  const changes = all.map(([{ id, own }]) => ({ lesson: id, policy: own && { ...own, timeZone: 'Europe/Berlin' } }))
  await term.json(term.owner, 'PUT', `${term.path}/policies`, { changes })
}

export const setRules: Event = async (term) => {
  const lessons = term.inGradebook.filter(() => term.dice.chance(0.5))
  await changeRules(
    term,
    lessons.map((lesson) => [lesson, term.dice.chance(0.8) ? someRules(term, true) : null]),
  )
}

export const regrade: Event = async (term) => {
  const lesson = term.dice.one(term.homework)
  if (takesWork(lesson)) await regradeLesson(term, lesson, term.dice.chance(0.15))
}

export async function regradeLesson(term: Term, lesson: Lesson, isAbandoned: boolean): Promise<void> {
  await graderWorks(term)
  const address = `${term.path}/regrades/${lesson.id}`
  await term.json(term.owner, 'PUT', address)
  if (term.dice.chance(0.2)) await term.start()
  await term.gradeAll()
  const { id } = await term.json<Regrade>(term.owner, 'GET', address)
  if (isAbandoned) return term.json(term.owner, 'DELETE', address)
  const preview = await term.json<RegradeEffect>(term.owner, 'POST', `${address}/application`, { id, isPreview: true })
  for (const one of term.section.handIns.filter((handIn) => handIn.lesson === lesson.key)) {
    const result = resultOf(lesson, one.quality)
    if (result !== 'no grade') Object.assign(one, { result, isFree: one.isFree || one.result === 'no grade' })
  }
  const overtaken = term.members.flatMap((student) => {
    const decided = student.decided[lesson.key]
    if (!decided || decided.points === null) return []
    const byHand = gradeOf(student, lesson).points
    const earned = gradeOf({ ...student, decided: { [lesson.key]: { ...decided, points: null } } }, lesson).points
    return byHand !== null && earned !== null && earned > byHand ? [{ student, byHand, earned }] : []
  })
  expect(
    preview.overtaken.map(({ learner, byHand, earned }) => [learner.name, byHand, earned]),
    'the points by hand that are overtaken',
  ).toEqual(overtaken.map(({ student, byHand, earned }) => [student.name, byHand, earned]))
  const freed = overtaken.filter(() => term.dice.chance(0.8)).map(({ student }) => student)
  for (const { decided } of freed) Object.assign(decided[lesson.key]!, { points: null, at: term.time })
  const removesPointsOf = freed.map(({ account }) => account.id)
  await term.json(term.owner, 'POST', `${address}/application`, { id, removesPointsOf })
}

export const changeCourse: Event = async (term) => {
  const { one } = term.dice
  const lesson = one(term.homework)
  const changes = [
    () => Object.assign(lesson, { extra: one([0, 3, 4]), version: one([0, 1, 2]) }),
    () => Object.assign(lesson, { extra: one([0, 3, 4]), version: one([0, 1, 2]) }),
    () => (lesson.yaml = someRules(term, false)),
    () =>
      (lesson.named = {
        [one(NAMES)]: one([{ extension: nearEvening(term) }, { points: 9 }, { excused: true }, { late: false }]),
      }),
    () => (lesson.yamlScheme = { ...someScheme(term, lesson), release: one(['at-once', 'deadline'] as const) }),
    () => (lesson.id += 'x'),
    () => (lesson.isServed = lesson.key === 'a'),
  ]
  await editCourse(term, lesson, lesson.isServed ? one(changes) : () => (lesson.isServed = true))
}

/** Calls `edit`, which acts on the model's lesson, and restarts the school. */
export async function editCourse(term: Term, lesson: Lesson, edit: () => unknown): Promise<void> {
  const [before, { id: was }] = [gradesOf(term.sections), lesson]
  edit()
  shareCourse(term.section, term.other)
  const { grades } = await term.start(lesson.id === was ? [] : [`${was}=${lesson.id}`])
  const announced = grades.map(({ classId, learner, lesson: id }) => {
    return `/api/classes/${classId} ${learner.name} ${term.lessons.find((one) => one.id === id)!.key}`
  })
  expect(announced.sort()).toEqual(changedSince(before, gradesOf(term.sections)))
}

export const holdCertificate: Event = async (term) => {
  const [{ name }, holdsCertificate] = [term.section, term.dice.chance(0.4)]
  term.section.holdsCertificate = holdsCertificate
  await term.json(term.owner, 'PUT', term.path, { name, isOpen: false, holdsCertificate })
}
