import { exampleDraft } from '../../../../src/authoring/editing/new-drafts.ts'
import type { Files } from '../../../../src/contract/files.ts'
import type { Lesson } from '../../../../src/contract/lesson.ts'
import type { CourseReviews } from '../../../../src/contract/review.ts'
import { toLessonCard } from '../../../../src/course/lesson/page-modules.ts'
import { around } from '../../../authoring/drafts.ts'
import { QUIZ, quiz } from '../../../course/sitting/quiz.ts'
import { sampleLesson } from '../../sample-lesson.ts'

/** The first two are lessons of the real course too, so that a school accepts their drafts. */
export const IDS = {
  'first lesson': '01-rest-apis/01-first-endpoint',
  'second lesson': '01-rest-apis/02-errors',
  drill: '01-part/01-drill',
  exam: '01-part/02-exam',
}

const sitting = (rules: string) =>
  quiz({
    ...QUIZ,
    'lesson.md': (QUIZ['lesson.md'] as string)
      .replace('minutes: 10', 'minutes: 120')
      .replace('pause: 1, budget: 3, pass: 60%, badge: true', `budget: 3, pass: 60%${rules}`),
  })
const SITTINGS = [
  { ...(await sitting('')), id: IDS.drill },
  { ...(await sitting(', pause: 60, badge: true')), id: IDS.exam },
]

const REVIEWS: CourseReviews = Object.fromEntries(
  [IDS['first lesson'], IDS['second lesson']].map((id) => [
    id,
    ['one', 'two'].map((name) => ({ name, title: name, description: '', hunks: [], verdict: '' })),
  ]),
)
const DRAFT: Files = exampleDraft('Hello')

/** What the build gives the page. Each version corrects a comment in the lessons' starter. */
export function buildSite(version: number) {
  const start = { ...sampleLesson.start }
  start['orders/main.py'] = `# Version ${version}\n${start['orders/main.py'] as string}`
  const lessons: Lesson[] = [
    { ...sampleLesson, start, id: IDS['first lesson'] },
    { ...sampleLesson, start, id: IDS['second lesson'] },
    ...SITTINGS,
  ]
  return { version, ids: IDS, lessons, cards: lessons.map(toLessonCard), reviews: REVIEWS, draft: DRAFT, around }
}

export type Site = ReturnType<typeof buildSite>
