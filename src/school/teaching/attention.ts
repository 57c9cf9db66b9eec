import { selectRequiredLessons } from '../../contract/course-editions.ts'
import { DOUBTS, type Doubt } from '../../contract/school-doubts.ts'
import type { Attention, LessonSummary, Person } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import { unearnedBadges } from '../badges/unearned.ts'
import { listFormerLearners } from '../classes/former-learners.ts'
import { listNameClaims } from '../classes/roster.ts'
import { toPerson } from '../classes/learners.ts'
import type { ClassGrades } from '../grades/class-grades.ts'
import { isEnoughToCertify } from '../grades/pass.ts'
import { DAY } from '../limits.ts'
import { uncheckedCopy } from '../lti/courses.ts'
import { unsentScores } from '../lti/linked-class.ts'
import { listOpenQuestions } from '../marking/questions.ts'
import { pendingRegrades } from '../regrades/preview.ts'
import type { School } from '../school.ts'
import { listGradeWarnings } from './grade-warnings.ts'

/** How many people a list on the class's first page names. */
export const MAX_NAMES_LISTED = 20
/** A change stays news for so long, and work is urgent from so long before its deadline. */
const NEWS = 14 * DAY
const SOON = 3 * DAY

/** `passedOnly`: they pass the checks, and have handed in nothing. */
export interface Tally {
  summary: LessonSummary
  passedOnly: Person[]
  doubts: { learner: Person; doubt: Doubt }[]
}

const learnersHave = (count: number): string => `${plural(count, 'learner')} ${count === 1 ? 'has' : 'have'}`
const learnersAre = (count: number): string => `${plural(count, 'learner')} ${count === 1 ? 'is' : 'are'}`

/** An item about these learners, unless there are none. */
const about = (people: readonly Person[], item: Attention): Attention[] =>
  people.length === 0 ? [] : [{ ...item, learners: people.slice(0, MAX_NAMES_LISTED).map(toPerson) }]

/** [SC23] What an instructor should look at, the most serious first. */
export async function listAttentionItems(
  school: School,
  classId: string,
  grades: ClassGrades,
  tallies: readonly Tally[],
): Promise<Attention[]> {
  const [regrades, copied, news, unsent, people] = await Promise.all([
    pendingRegrades(school, classId).execute(),
    uncheckedCopy(school.db, classId, school.now() - NEWS),
    newsOf(school, classId),
    unsentScores(school, classId),
    ofPeople(school, classId, grades),
  ])
  const regrading = regrades.map(({ lesson }) => lesson)
  const titleOf = (lesson: string): string => school.syllabus.get(lesson)!.title
  const waiting = tallies.reduce((sum, { summary }) => sum + summary.waiting, 0)
  return [
    ...grades.lessons.flatMap(({ entry: { id, title, failures } }): Attention[] =>
      failures.length === 0
        ? []
        : [
            {
              kind: 'faulty-checks',
              lesson: id,
              text: `The withheld checks of “${title}” may be wrong, so the lesson gets no grades. ${failures[0]}`,
            },
          ],
    ),
    ...(await listOpenQuestions(school.db, classId, grades, MAX_NAMES_LISTED)),
    ...(await unearnedBadges(school, classId, grades)),
    ...copied,
    ...news,
    ...tallies.flatMap((tally) => ofLesson(tally, regrading.includes(tally.summary.lesson), school.now())),
    ...(await listGradeWarnings(school, classId, grades, MAX_NAMES_LISTED)),
    ...(waiting === 0
      ? []
      : [
          {
            kind: 'waiting' as const,
            text: `Work is waiting for the grader, so ${plural(waiting, 'grade')} may still change.`,
          },
        ]),
    ...grades.written.unused.slice(0, MAX_NAMES_LISTED).map(({ lesson, name, why }): Attention => ({
      kind: 'grading-yaml',
      lesson,
      text: `What grading.yaml says about “${name}” in “${titleOf(lesson)}” has no effect here: ${why}.`,
    })),
    ...unsent,
    ...people,
  ]
}

function ofLesson({ summary, passedOnly, doubts }: Tally, isRegrading: boolean, now: number): Attention[] {
  const { lesson, title, outdated, due, isRetired } = summary
  const inDoubt = [...Map.groupBy(doubts, ({ doubt }) => doubt)].flatMap(([doubt, same]) =>
    about(
      same.map(({ learner }) => learner),
      {
        kind: 'doubt',
        lesson,
        text: `${learnersHave(same.length)} no grade in “${title}”, because ${DOUBTS[doubt].why}.`,
        advice: DOUBTS[doubt].advice,
      },
    ),
  )
  if (isRetired) return inDoubt
  const regrade = isRegrading
    ? `A regrade of “${title}” has been started, and is not applied yet.`
    : `${learnersHave(outdated)} a grade in “${title}” from checks that have changed since.`
  return [
    ...(isRegrading || outdated > 0 ? [{ kind: 'regrade' as const, lesson, text: regrade }] : []),
    ...inDoubt,
    ...about(due !== null && now > due - SOON && now < due + NEWS ? passedOnly : [], {
      kind: 'not-handed-in',
      lesson,
      text: `${learnersHave(passedOnly.length)} passed the checks of “${title}”, but not handed it in.`,
    }),
  ]
}

async function newsOf({ db, now }: School, classId: string): Promise<Attention[]> {
  const counts = await db
    .selectFrom('class_events')
    .select(({ fn }) => ['kind', fn.count('user_id').as('grades'), fn.count('lesson').distinct().as('lessons')])
    .where('class_id', '=', classId)
    .where('at', '>', new Date(now() - NEWS))
    .where('kind', 'in', ['correction', 'course'])
    .groupBy('kind')
    .orderBy('kind')
    .execute()
  return counts.map(({ kind, ...count }) => {
    const [grades, lessons] = [plural(Number(count.grades), 'grade'), plural(Number(count.lessons), 'lesson')]
    return kind === 'correction'
      ? {
          kind: 'corrections',
          text: `An upgrade of Faultline has changed ${grades} or ${Number(count.grades) === 1 ? 'total' : 'totals'}.`,
        }
      : { kind: 'course-changed', text: `A recent change to the course has affected ${lessons} and ${grades}.` }
  })
}

async function ofPeople({ db, course, now }: School, classId: string, { rows }: ClassGrades): Promise<Attention[]> {
  const { places, holds_certificate } = await db
    .selectFrom('classes')
    .select('holds_certificate')
    .select((from) =>
      from
        .selectFrom('roster_entries')
        .select(from.fn.countAll().as('all'))
        .where('class_id', '=', classId)
        .where('is_from_platform', '=', false)
        .as('places'),
    )
    .where('id', '=', classId)
    .executeTakeFirstOrThrow()
  const learners = rows.map(({ learner }) => learner)
  const strangers = Number(places) === 0 ? [] : learners.filter(({ entry }) => entry === null)
  const former = Number(places) === 0 ? [] : await listFormerLearners(db, classId)
  const claims = strangers.length === 0 ? [] : await listNameClaims(db, classId)
  const absent = Number(places) - claims.length - [...learners, ...former].filter(({ entry }) => entry !== null).length
  const deleted = learners.filter((one) => (one.deleted ?? 0) > now() - NEWS)
  const required = new Set(
    selectRequiredLessons([...course.lessons.values()].map(({ lesson }) => lesson)).map(({ id }) => id),
  )
  const finished = (holds_certificate ? rows : []).filter(({ standings, facts }) =>
    standings.every((own) => !required.has(own.lesson) || isEnoughToCertify(own, facts.get(own.lesson))),
  )
  return [
    ...(absent > 0
      ? [
          {
            kind: 'not-joined' as const,
            text: `${absent} of the ${Number(places)} on the roster ${absent === 1 ? 'has' : 'have'} not joined.`,
          },
        ]
      : []),
    ...about(strangers, { kind: 'not-on-roster', text: `${learnersAre(strangers.length)} not on the roster.` }),
    ...about(deleted, {
      kind: 'deleted',
      text: `${learnersHave(deleted.length)} deleted their account. The class keeps their grades.`,
    }),
    ...about(
      finished.map(({ learner }) => learner),
      {
        kind: 'certificate',
        text: `${learnersHave(finished.length)} done every lesson so far, and the course’s certificate is held back.`,
      },
    ),
  ]
}
