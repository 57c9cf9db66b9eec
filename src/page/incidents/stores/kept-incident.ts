import type { ActivityStorage } from '../../shared/stores/ports.ts'
import { openIncidentSchema, type OpenIncident } from './schemas.ts'

const NAME = 'open-incident'

/** [IP3] A learner has at most one incident open. */
export const readOpenIncident = (storage: ActivityStorage): OpenIncident | undefined =>
  openIncidentSchema.safeParse(storage.read(NAME)).data

/** [IP9] Returns false, and stores nothing, if the browser has no room. */
export const addOpenIncident = (storage: ActivityStorage, open: OpenIncident): boolean => storage.write(NAME, open)

/** Returns false if it has to wait for room in the browser. */
export const keepOpenIncident = (storage: ActivityStorage, open: OpenIncident | null): boolean =>
  storage.write(NAME, open, true)

/** The editor's files are stored under this id, apart from the learner's work on the lesson. */
export const getIncidentDraftId = ({ lessonId, id }: OpenIncident): string => `${lessonId}@incident-${id}`
