import type { Files } from '../../../contract/files.ts'
import type { DrawnIncident, Incident, IncidentWork, MarkPart, Moment, Shift } from '../../../contract/incident.ts'
import type { RunRequest } from '../../../contract/run.ts'
import type { TestRun } from '../../practice/defence/stores/lab.ts'
import type { Lesson } from '../../shared/stores/contract.ts'

/** Makes, plays and marks incidents in one version of a project. It writes to none of the learner's files. */
export interface IncidentLab {
  lesson: Lesson
  /** The project as it was graded, and the lab in which every shift is played. */
  run: RunRequest
  /**
   * Gives way to the other methods, for which somebody is waiting. Resolves to null if it finds no incident, and
   * rejects with a message for the learner if the project cannot have any.
   */
  draw(options: { seed: string; avoid: string[] }, signal: AbortSignal): Promise<DrawnIncident | null>
  /** Returns the project with these changes. */
  apply(changes: Incident['changes']): Files
  play(incident: Incident, files: Files): Promise<Shift>
  listMoments(incident: Incident, release: Shift): Moment[]
  runTests(source: string, files: Files): Promise<TestRun>
  mark(incident: Incident, work: IncidentWork): Promise<MarkPart[]>
}

export interface LabOpener {
  openLab(lesson: Lesson, files: Files): Promise<IncidentLab>
}
