import * as z from 'zod/mini'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { StorageState } from '../../../shared/stores/storage/durability.ts'
import type { BackupStorage, RestoreResult } from './types.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'

export interface BackupApp extends AppStores {
  /** Write and restore a backup of all the learner's work. `warn` is told why a part of it could not be read. */
  saveProgress(warn?: (problem: string) => void): Promise<string>
  loadProgress(text: string): Promise<RestoreResult>
  /** How safe the work is in this browser, and how much of it has no backup. Loaded when first used. */
  reminder(): Promise<ReminderStore | null>
}

/** Times are in ms since 1970, and 0 means never. */
const logSchema = z.object({
  backedUp: z.number(),
  /** The number of minutes in which the learner has changed something since then, and the latest change. */
  minutes: z.number(),
  worked: z.number(),
  /** The reminder appears once `minutes` has reached this. */
  remindAt: z.number(),
  /** When the page last asked for persistent storage. */
  asked: z.number(),
})
type Log = z.infer<typeof logSchema>

const EMPTY: Log = { backedUp: 0, minutes: 0, worked: 0, remindAt: 1, asked: 0 }
const MINUTE = 60_000
/** How many minutes of work bring the reminder back, after a backup or after it was dismissed. */
const QUIET_MINUTES = 30
/** Firefox prompts again if the learner did not answer, and Chromium agrees once a site is used often. */
const ASK_AGAIN_AFTER = 7 * 24 * 60 * MINUTE

export interface ReminderState extends Log {
  storage: StorageState
  /** Notes that the learner has changed something that only this browser has. */
  noteWork(): Promise<void>
  /** `made`: when the backup was made that holds all work so far. */
  noteBackup(made: number): void
  dismiss(): void
  /** Asks for persistent storage, and resolves to whether it was granted. */
  askToKeep(): Promise<boolean>
  /** Reads what other tabs and the browser have changed. */
  refresh(): Promise<void>
}

export type ReminderStore = StoreApi<ReminderState>

/** Whether the learner has enough work without a backup, in a browser that is likely to delete it. */
export const isReminderDue = ({ storage, minutes, remindAt }: ReminderState): boolean =>
  (storage.risk === 'inactivity' || storage.risk === 'frame') && minutes >= remindAt

/** [K16] [K17] Tracks the work that has no backup, and asks the browser to keep it. */
export async function createReminder(browser: BackupStorage, now: () => number): Promise<ReminderStore> {
  const storage = await browser.describe()
  const stored = (): Log | undefined => logSchema.safeParse(browser.log.read()).data
  return createStore<ReminderState>()((set, get) => {
    const current = (): Log => stored() ?? logSchema.parse(get())
    const update = (change: Partial<Log>): void => {
      const log = { ...current(), ...change }
      browser.log.write(log)
      set(log)
    }
    return {
      ...(stored() ?? EMPTY),
      storage,
      async noteWork() {
        const { minutes, worked, asked } = current()
        if (minutes > 0 && Math.abs(now() - worked) < MINUTE) return
        update({ minutes: minutes + 1, worked: now() })
        const { risk } = get().storage
        if ((risk === 'best-effort' || risk === 'inactivity') && now() - asked >= ASK_AGAIN_AFTER)
          await get().askToKeep()
      },
      noteBackup: (backedUp) => update({ backedUp, minutes: 0, remindAt: QUIET_MINUTES }),
      dismiss: () => update({ remindAt: current().minutes + QUIET_MINUTES }),
      async askToKeep() {
        update({ asked: now() })
        const isGranted = await browser.persist()
        await get().refresh()
        return isGranted
      },
      async refresh() {
        const described = await browser.describe()
        set({ ...current(), storage: described })
      },
    }
  })
}
