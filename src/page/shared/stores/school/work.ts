import type { StoreApi } from 'zustand/vanilla'

export interface SchoolWorkState {
  /** The school has all drafts and results of this browser, apart from those in `refused`. */
  isSaved: boolean
  /** Why the last exchange with the school failed; '' if it did not. It is retried. */
  problem: string
  /** Why the school does not take some work, by its kind and lesson. Retrying cannot help. */
  refused: Readonly<Record<string, string>>
  /** What the learner has to know about work that has arrived. */
  notes: readonly string[]
  /** Whether this browser has work from when nobody was signed in. `declined`: the learner has left it there. */
  guestWork: 'none' | 'offered' | 'declined'
}

/** [SC132] An author's drafts of lessons at the school. */
export interface LessonDrafts {
  /** Exchanges them at once. A failure is reported in the store of the account's work. */
  sync(): Promise<void>
  /** The next exchange deletes this draft at the school too, unless it is back by then. */
  markDeleted(id: string): void
}

/** The work of the account that is signed in, which follows it between devices. */
export interface SchoolWork {
  store: StoreApi<SchoolWorkState>
  /** Exchanges work with the school at once. A failure is reported in the store. */
  sync(): Promise<void>
  /** Resolves when the lesson's files from other devices are here, or the school has failed to send them. */
  arrived(lessonId: string): Promise<void>
  /** Undefined unless the account is an owner's, an instructor's or an assistant's. */
  readonly lessonDrafts: LessonDrafts | undefined
  /** Rejects with a message for the learner. */
  bringGuestWork(): Promise<void>
  declineGuestWork(): void
  /** Exchanges work, and then describes each kind that the school still lacks. */
  onlyHere(): Promise<string[]>
  /** Removes everything of this account from the browser. The page has to restart afterwards. */
  erase(): Promise<void>
}
