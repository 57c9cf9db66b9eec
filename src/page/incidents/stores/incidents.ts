import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import type { LessonApp, LessonPorts } from '../../lesson/stores/ports.ts'
import { addStudyDays, toLocalDay } from '../../shared/stores/progress/study-days.ts'
import { addOpenIncident, getIncidentDraftId, keepOpenIncident, readOpenIncident } from './kept-incident.ts'
import type { LabOpener } from './lab.ts'
import { openIncidentLab, type IncidentStores } from './open-lab.ts'
import { forgetPrepared, prepareIncident } from './prepare.ts'
import type { Project } from './projects.ts'
import type { OpenIncident, Prepared } from './schemas.ts'

export interface Incidents {
  /** [IP4] Rejects with a message for the learner. */
  prepare(project: Project, signal: AbortSignal): Promise<Prepared>
  /** Whether the device can spare the time for an incident that nobody has asked for. */
  mayPrepareAhead(): boolean
  /**
   * Returns the incident that is now open. That is another one, if another tab has begun it meanwhile. [IP9] Throws with
   * a message for the learner if it cannot be stored.
   */
  begin(project: Project, prepared: Prepared): OpenIncident
  open(incident: OpenIncident): Promise<IncidentStores>
  /** Ends an open incident without a mark. */
  abandon(incident: OpenIncident): void
  /** Returns the memory of its labs. */
  release(this: void): void
}

export interface IncidentApp extends LessonApp {
  /** Loaded when first used. */
  incidents?: () => Promise<Incidents>
  /** Opens a lab once the last one is saved, and returns its memory when it closes. */
  openLab<Stores extends LessonStores>(open: () => Promise<Stores>): Promise<Stores>
}

const NOT_BEGUN =
  'The browser’s storage for this site is full or blocked, so the incident has not begun. Make room, and then take the call.'

export function createIncidents(app: IncidentApp, ports: LessonPorts & LabOpener): Incidents {
  const { activity } = ports
  /** If a draft cannot be removed, it only takes room. */
  const removeDraft = (incident: OpenIncident): void => {
    ports.journal.clear(getIncidentDraftId(incident))
    ports.drafts.remove(getIncidentDraftId(incident)).catch(() => {})
  }
  return {
    prepare: (project, signal) => prepareIncident(project, ports, signal),
    mayPrepareAhead() {
      const { isHidden, isBatteryLow } = ports.backgroundWork?.getState() ?? {}
      return app.settings.getState().checksAhead && !isHidden && !isBatteryLow
    },
    begin({ lesson, files, isModel, usesSolution }, prepared) {
      const begun = readOpenIncident(activity)
      if (begun) return begun
      const open: OpenIncident = {
        ...prepared,
        id: ports.newId(),
        lessonId: lesson.id,
        files,
        isModel,
        began: ports.now(),
        deployments: [],
        accused: null,
        tests: prepared.incident.template,
        hints: 0,
      }
      // The prepared incident makes room, and the caller still has it.
      forgetPrepared(ports)
      if (!addOpenIncident(activity, open)) throw new Error(NOT_BEGUN)
      if (usesSolution) void app.progress.getState().noteSolutionUsed(lesson.id)
      addStudyDays(activity, [toLocalDay(open.began)])
      return open
    },
    open: (incident) =>
      app.openLab(async () => {
        const lab = await ports.openLab(await app.loadLesson(incident.lessonId), incident.files)
        const stores = await openIncidentLab(lab, incident, app.settings, ports)
        async function dispose(): Promise<void> {
          await stores.dispose()
          if (stores.response.getState().postMortem !== null) removeDraft(incident)
        }
        return { ...stores, dispose }
      }),
    abandon(incident) {
      if (readOpenIncident(activity)?.id === incident.id) keepOpenIncident(activity, null)
      removeDraft(incident)
    },
    release: () => ports.runtime.release?.(),
  }
}
