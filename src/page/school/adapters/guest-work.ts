import { openBackupStorage } from '../../device/backup/stores/backup-storage.ts'
import { openDatabase } from '../../shared/stores/storage/database.ts'
import {
  createAnswerStorage,
  createLocalJournal,
  createActivityStorage,
  createSolvedPuzzles,
} from '../../shared/stores/storage/local.ts'
import { openProjectDatabase } from '../../playground/stores/project-database.ts'
import { openVersionDatabase } from '../../workbench/versions/stores/version-database.ts'
import { readProgress } from '../../device/backup/stores/progress-file.ts'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import { shortHash } from '../platform/adapters/short-hash.ts'
import { createProgress } from '../../shared/stores/progress/progress.ts'
import { createSettings } from '../../shared/stores/settings.ts'
import { createProjects } from '../../playground/stores/projects.ts'
import { saveProgress } from '../../device/backup/stores/progress-transfer.ts'
import type { BackupPorts } from '../../device/backup/stores/types.ts'

/** [SC14] The work that was done in this browser while nobody was signed in. */
export interface GuestWork {
  /** All of it, as a backup. */
  backup: string
  /** The lessons that have edited files. */
  edited: string[]
  /** Changes with the work, so that new work is offered again. */
  digest: string
}

/** Returns ports that lead to the storage of `owner`. */
export const createOwnerPorts = (owner: string, place: string, ports: BackupPorts): BackupPorts => ({
  ...ports,
  ...openDatabase(owner, place),
  journal: createLocalJournal(owner, place),
  activity: createActivityStorage(owner),
  answers: createAnswerStorage(owner),
  solvedPuzzles: createSolvedPuzzles(owner),
  versionStorage: async () => openVersionDatabase(owner),
  projects: async () => openProjectDatabase(owner, ports.now),
  backups: async () => openBackupStorage(owner),
})

/** Resolves to null if there is none. */
export async function findGuestWork({ cards }: AppStores, guest: BackupPorts): Promise<GuestWork | null> {
  const progress = createProgress(guest.progress, guest.now, cards, guest.timers)
  const open = async () => createProjects(await guest.projects(), guest)
  const backup = await saveProgress(
    { cards, progress, settings: createSettings(guest.settings), projects: open },
    guest,
  )
  const { lessons, drafts, projects, sittings, incidents, answers, puzzles } = readProgress(backup)
  const edited = drafts.filter(({ edits }) => Object.keys(edits).length > 0)
  const work = [lessons, edited.map(({ edits }) => edits), projects, sittings, incidents, answers, ...puzzles]
  if (work.every(({ length }) => length === 0)) return null
  return {
    backup,
    edited: edited.map(({ lessonId }) => lessonId).filter((id) => cards.some((card) => card.id === id)),
    digest: shortHash(JSON.stringify(work)),
  }
}
