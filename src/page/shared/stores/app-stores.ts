import type { CourseFront } from '../../../contract/course-front.ts'
import type { StoreApi } from 'zustand/vanilla'
import type { LessonCard, RunLink, Lesson, Glossary, LessonSearchText } from './contract.ts'
import type { SchoolClient } from './school/client.ts'
import type { SchoolWork } from './school/work.ts'
import type { SettingsStore } from './settings.ts'
import type { ProgressStore } from './progress/progress.ts'
import type { AnswerStorage, BasePorts } from './ports.ts'
import type { Audience } from '../../../contract/lesson.ts'

/** The stores that exist as long as the page. A feature extends this with those that the shell makes for it. */
export interface AppStores {
  /** The course's name; '' if it has none. */
  title: string
  /** Describes the course in a sentence; '' if it has no description. */
  summary: string
  front: CourseFront
  /** The course is meant for a class, not for self-study. */
  isForClass: boolean
  cards: readonly LessonCard[]
  /** The host on this machine that runs the labs, such as localhost:4180; null if this tab runs them. */
  host: string | null
  /** The host's full address. The page does not connect to it until the learner has agreed. */
  hostAddress: string | null
  /** The learning platform that has opened the page; null if the learner opened it. Its own area knows its state. */
  platform: object | null
  /** The school that serves the page; null on a static site. */
  school: SchoolClient | null
  /** Only where somebody has signed in to a school. */
  schoolWork?: SchoolWork
  settings: SettingsStore
  progress: ProgressStore
  /** Returns the page's one store that `create` makes. Its code can so load with the screens that use it. */
  storeOf<Store>(create: (app: this, ports: BasePorts) => Store): Store
  answers: AnswerStorage | null
  /** Whether answers, puzzles or days of study wait for room in the browser. The composition root adds it. */
  lacksRoom?: StoreApi<boolean>
  /** `link`: loads the variant of the lesson on which the link was made, instead of the learner's own. */
  loadLesson(id: string, link?: RunLink): Promise<Lesson>
  /** Load the texts around the lessons (glossary, openings of parts) and the text of all lessons, when first used. */
  loadGlossary(): Promise<Glossary>
  loadTexts(): Promise<LessonSearchText[]>
  /** The days on which the page has seen the learner study. The dates of their results may add others. */
  studyDays(): string[]
}

export interface Course {
  title?: string
  summary?: string
  front?: CourseFront | undefined
  /** As in course.yaml. By default, a course with a title of its own is for a class. */
  audience?: Audience | undefined
  cards: readonly LessonCard[]
  loadLesson(id: string, link?: RunLink): Promise<Lesson>
  loadGlossary?(): Promise<Glossary>
  loadTexts?(): Promise<LessonSearchText[]>
}
