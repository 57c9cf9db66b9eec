import { hasSameEdits } from '../../../lab/stores/saving/journal-steps.ts'
import type { Draft } from '../../../shared/stores/storage/types.ts'
import { joinVersions, mergeVersions } from '../../../workbench/versions/stores/merge.ts'
import type { LessonVersions, Version, VersionPorts } from '../../../workbench/versions/stores/types.ts'
import { STORAGE_FULL_MESSAGE } from './drafts.ts'

type Ports = Pick<VersionPorts, 'versionStorage' | 'now'>

/** [K19] Adds to a lesson's versions. None of this browser's makes way, even beyond their limit. Returns whether any is new. */
async function addVersions(lessonId: string, added: (own: Version[]) => Version[], ports: Ports): Promise<boolean> {
  let before: readonly Version[] = []
  const storage = await ports.versionStorage()
  const after = await storage
    .update(lessonId, (own) => joinVersions((before = own), added(own)))
    .catch(() => Promise.reject(new Error(STORAGE_FULL_MESSAGE)))
  return after.some((version) => !before.includes(version))
}

export const restoreVersions = ({ lessonId, versions }: LessonVersions, ports: Ports): Promise<boolean> =>
  addVersions(lessonId, () => mergeVersions(versions, []), ports)

/** [U100] Keeps a backup's files for a lesson in which this browser has others. */
export function keepAsVersion({ lessonId, edits }: Draft, ports: Ports): Promise<boolean> {
  const version: Version = { at: ports.now(), edits, outcome: 'backup', passed: 0, total: 0 }
  return addVersions(lessonId, (own) => (own.some((one) => hasSameEdits(one.edits, edits)) ? [] : [version]), ports)
}
