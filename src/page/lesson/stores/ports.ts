import type { LabPorts } from '../../lab/stores/ports.ts'
import type { TerminalPorts } from '../../panels/terminal/stores/lab-access.ts'
import type { VersionPorts } from '../../workbench/versions/stores/types.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { Lesson, RunLink } from '../../shared/stores/contract.ts'
import type { MilestoneStores } from './milestones.ts'

export type LessonPorts = LabPorts & TerminalPorts & VersionPorts

export interface LessonApp extends AppStores {
  /** Opens the learner's own work on a lesson. With a link, replays somebody's run of it read-only. */
  openLesson(lesson: Lesson, link?: RunLink): Promise<MilestoneStores>
}
