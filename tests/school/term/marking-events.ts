import { expect } from 'vitest'
import type { MarkingList, OwnFeedback, WorkToMark } from '../../../src/contract/school-marking.ts'
import type { LearnerInLesson } from '../../../src/contract/school-teach.ts'
import { bestOf, isExam, type Lesson } from './model.ts'
import type { Student } from './section.ts'
import type { Event, Term } from './term.ts'

/** Marking by hand, and questions about grades. */

/** The items keep their ids, so that a new rubric changes the marks that have them. */
export const setRubric: Event = async (term) => {
  const { one, chance } = term.dice
  const homework = term.inGradebook.filter((lesson) => !isExam(lesson))
  const lesson = homework.find(({ rubric }) => rubric !== null) ?? one(homework)
  const items = [
    { id: 'clear', text: 'Clear names', points: one([1, 2, 3]) },
    { id: 'long', text: 'Too long', points: one([-1, -2]) },
  ].slice(0, one([1, 2, 2]))
  const rubric = lesson.rubric && chance(0.2) ? null : { pointsMax: one([4, 6]), startsFull: chance(0.5), items }
  await changeRubric(term, lesson, rubric)
}

export async function changeRubric(term: Term, lesson: Lesson, rubric: Lesson['rubric']): Promise<void> {
  const { revision } = await term.json<MarkingList>(term.owner, 'GET', `${term.path}/marking/${lesson.id}`)
  lesson.rubric = rubric
  await term.json(term.owner, 'PUT', `${term.path}/rubrics/${lesson.id}`, { rubric, follows: revision })
}

export const mark: Event = async (term) => {
  const { one, chance } = term.dice
  const lesson = term.inGradebook.find(({ rubric }) => rubric !== null)
  const student = lesson && one(term.members.filter((member) => bestOf(member, lesson) !== null))
  if (!lesson || !student) return
  const items = lesson.rubric!.items.filter(() => chance(0.7)).map(({ id }) => id)
  await markWith(term, student, lesson, { items, adjustment: one([0, 0, 0.5]) })
}

/** A mark goes to the hand-in that counts, and to its personal copies. */
export async function markWith(
  term: Term,
  student: Student,
  lesson: Lesson,
  choice: { items: string[]; adjustment: number },
): Promise<void> {
  const address = `${term.path}/members/${student.account.id}/marks/${lesson.id}`
  const { submission, revision } = await term.json<WorkToMark>(term.owner, 'GET', address)
  await term.json(term.owner, 'PUT', address, {
    ...choice,
    submission,
    text: 'Well done.',
    comments: [],
    follows: revision,
  })
  const { at } = bestOf(student, lesson)!.handIn
  for (const one of term.section.handIns) if (one.at === at) one.mark = { ...choice, at: term.time }
}

export const isUnanswered = ({ answer }: { answer: unknown }): boolean => answer === null

export const askOrAnswer: Event = async (term) => {
  const { one, chance } = term.dice
  const all = term.students.flatMap((student) => term.inGradebook.map((lesson) => ({ student, lesson })))
  const waiting = all.find(({ student, lesson }) => student.questions[lesson.key]?.some(isUnanswered))
  const { student, lesson } = waiting ?? one(all)
  const [who, questions, text] = [await term.launch(student), (student.questions[lesson.key] ??= []), `At ${term.time}`]
  const asked = await term.send(who, 'POST', `${term.path}/questions/${lesson.id}`, { text })
  expect(asked.ok).toBe(!waiting)
  if (asked.ok) questions.push({ at: term.time, text, answer: null })
  if (waiting || chance(0.3)) {
    const shown = await term.json<LearnerInLesson>(
      term.owner,
      'GET',
      `${term.path}/members/${student.account.id}/lessons/${lesson.id}`,
    )
    await term.json(term.owner, 'PUT', `${term.path}/answers/${shown.questions.find(isUnanswered)!.id}`, { text })
    questions.find(isUnanswered)!.answer = text
  }
  const own = await term.json<OwnFeedback>(who, 'GET', `${term.path}/feedback/${lesson.id}`)
  expect(
    own.questions.map(({ at, text: words, answer }) => ({ at, text: words, answer: answer?.text ?? null })),
  ).toEqual(questions)
}
