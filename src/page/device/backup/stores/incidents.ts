import { getIncidentDraftId, keepOpenIncident, readOpenIncident } from '../../../incidents/stores/kept-incident.ts'
import { keepPostMortem, readLog, readPostMortem } from '../../../incidents/stores/log.ts'
import type { PostMortem } from '../../../incidents/stores/schemas.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'
import { readDraft, restoreDraft, STORAGE_FULL_MESSAGE, type DraftPorts } from './drafts.ts'
import type { BackedUpIncident } from './progress-file.ts'
import type { RestoreResult } from './types.ts'

type Ports = DraftPorts & Pick<BasePorts, 'activity'>

export async function backUpOpenIncidents(ports: Ports, warn: (problem: string) => void): Promise<BackedUpIncident[]> {
  const open = readOpenIncident(ports.activity)
  if (open === undefined) return []
  const draft = await readDraft(getIncidentDraftId(open), ports, warn)
  return [{ ...open, ...(draft && { draft }) }]
}

/** [IP3] Restores an open incident, unless this browser has one open, or has closed that one. */
export async function restoreOpenIncident(
  { draft, ...theirs }: BackedUpIncident,
  ports: Ports,
): Promise<RestoreResult['openIncident']> {
  const own = readOpenIncident(ports.activity)
  if (own !== undefined) return JSON.stringify(own) === JSON.stringify(theirs) ? null : 'kept'
  if (readLog(ports.activity).some(({ id }) => id === theirs.id)) return null
  if (draft) await restoreDraft({ ...draft, lessonId: getIncidentDraftId(theirs) }, ports)
  if (!keepOpenIncident(ports.activity, theirs)) throw new Error(STORAGE_FULL_MESSAGE)
  return 'restored'
}

/** Adds a post-mortem, or those of its words that this browser's copy lacks. Returns whether anything was new. */
export function restorePostMortem(theirs: PostMortem, { activity }: Ports): boolean {
  const own = readPostMortem(activity, theirs.id)
  const words = {
    summary: own?.words.summary || theirs.words.summary,
    prevention: own?.words.prevention || theirs.words.prevention,
  }
  if (JSON.stringify(words) === JSON.stringify(own?.words)) return false
  if (!keepPostMortem(activity, { ...(own ?? theirs), words })) throw new Error(STORAGE_FULL_MESSAGE)
  // It was closed in the other browser.
  if (readOpenIncident(activity)?.id === theirs.id) keepOpenIncident(activity, null)
  return true
}
