import { REPORT_LINES, type SittingRecord } from '../../../../contract/sitting.ts'
import type { BackedUpSitting } from './progress-file.ts'
import { getSittingDraftId, KeptSitting, TODAY } from '../../../sittings/stores/saved-sitting.ts'
import { STORAGE_FULL_MESSAGE, readDraft, restoreDraft, type DraftPorts } from './drafts.ts'
import type { SittingOutcome } from './types.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'

type Ports = DraftPorts & Pick<BasePorts, 'activity'>

export const getSittingName = ({ day, lesson }: SittingRecord): string => (day === undefined ? lesson : TODAY)

/** Returns a sitting with its clock and the files in its editor; null if there is none. */
export async function backUpSitting(name: string, ports: Ports, warn: (problem: string) => void) {
  const storage = new KeptSitting(ports.activity, name)
  const kept = storage.read()
  if (kept === null) return null
  const draft = await readDraft(getSittingDraftId(kept), ports, warn)
  return { ...kept, isSaved: storage.finished()?.isSaved ?? false, ...(draft && { draft }) } satisfies BackedUpSitting
}

/**
 * [K19] Restores a sitting, unless that would replace another one or turn this one back. The clock keeps the moment at
 * which it was last seen, so the time since the backup counts as it does for a closed tab. Returns null if this browser
 * has the sitting already.
 */
export async function restoreSitting(theirs: BackedUpSitting, ports: Ports): Promise<SittingOutcome | null> {
  const { record, draft } = theirs
  const storage = new KeptSitting(ports.activity, getSittingName(record))
  const own = storage.read()
  const isSame = own?.clock.draft === theirs.clock.draft
  if (own === null) {
    if (storage.finished() !== null) return 'kept'
  } else if (!isSame) {
    // The page itself replaces the incident of an earlier day.
    if ((own.record.day ?? '') >= (record.day ?? '')) return 'kept'
  } else if (own.record.handedIn !== null) {
    return own.record.handedIn === record.handedIn ? null : 'kept'
  } else if (record.handedIn === null && theirs.clock.now <= own.clock.now) {
    return theirs.clock.now === own.clock.now && continues(own.record, record) ? null : 'kept'
  } else if (!continues(record, own.record)) return 'kept'

  const files = draft && (await restoreDraft({ ...draft, lessonId: getSittingDraftId(theirs) }, ports))
  const clock = { ...theirs.clock }
  if (isSame) clock.paused = Math.max(clock.paused, own.clock.paused)
  // The deployments of colleagues that this browser's files lack are still to be delivered to them.
  if (isSame && files === 'kept') clock.delivered = own.clock.delivered
  if (!storage.writeRecord(record) || !storage.writeClock(clock)) throw new Error(STORAGE_FULL_MESSAGE)
  if (theirs.isSaved) storage.save(record, clock.draft)
  return record.handedIn !== null ? 'finished' : files === 'kept' ? 'own-files' : 'running'
}

/** Whether a record has everything that an earlier one of the same sitting has. */
const continues = (later: SittingRecord, earlier: SittingRecord): boolean =>
  JSON.stringify(later.commands.slice(0, earlier.commands.length)) === JSON.stringify(earlier.commands) &&
  REPORT_LINES.every((line) => later.report[line].includes(earlier.report[line]))
