import type { LocatorPorts } from '../locator/stores/types.ts'
import type { TerminalPorts } from '../../panels/terminal/stores/lab-access.ts'
import type { VersionPorts } from '../../workbench/versions/stores/types.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { Lesson, RunLink } from '../../shared/stores/contract.ts'
import type { LessonProgress } from '../../shared/stores/ports.ts'
import type { MilestoneStores } from './milestones.ts'

export type LessonPorts = LocatorPorts & TerminalPorts & VersionPorts

/** What a higher area suggests after a pass. `due` comes before the next lesson. Otherwise, `offer` is a link. */
export interface FollowUp {
  due?: { path: string; title: string; note: string; button: string }
  offer?: { path: string; title: string; question: string }
}

export interface LessonApp extends AppStores {
  /** Opens the learner's own work on a lesson. With a link, replays somebody's run of it read-only. */
  openLesson(lesson: Lesson, link?: RunLink): Promise<MilestoneStores>
  followUp(lesson: Lesson, progress?: LessonProgress): FollowUp
  /** Hears of a wrong first answer to a question in the text, given `at` that time. Rejects if its code cannot be loaded. */
  noteWrongAnswer?(progress: AppStores['progress'], lessonId: string, answer: Element, at: number): Promise<void>
}
