import type { FileContent, FileEdits, Files } from '../contract.ts'

/**
 * A learner's work on one lesson. It holds only the differences from the lesson's own files, so that corrections of the
 * lesson reach every file that the learner has not changed.
 */
export interface Draft {
  lessonId: string
  /**
   * The number of saves of this lesson in this browser. A save that does not follow the stored version is a conflict.
   */
  version: number
  /** The tab that stored the draft. It tells two drafts with the same version apart. Older drafts lack it. */
  tab?: string | undefined
  /** Contents of changed and new files by path; null if the learner deleted one of the lesson's files. */
  edits: FileEdits
  /** Open tabs in order, and the one in front. */
  open: string[]
  active: string
  /**
   * The lesson's own files in the edition that the learner knows, to find what a later edition has corrected. Older
   * drafts lack them.
   */
  start?: Files | undefined
}

export interface DraftStorage {
  load(lessonId: string): Promise<Draft | null>
  /**
   * Stores the draft if the stored version is still `follows`, in one transaction. Resolves to `conflict` if another
   * tab has saved since. If the browser refuses to store it (full, blocked), rejects with a message for the learner.
   */
  save(draft: Draft, follows: number): Promise<'saved' | 'conflict'>
  remove(lessonId: string): Promise<void>
  /** The lessons that have a draft. The course may no longer have them all. */
  ids?(): Promise<string[]>
}

/** The difference between one draft and the next. */
export interface Step {
  /** The draft to which the step applies: its version, and the tab that stored it. */
  follows: number
  by?: string | undefined
  /** The tab that made the step. */
  tab?: string | undefined
  /** The full content of files that are new in the draft, or that are not text. */
  edits: FileEdits
  /** Edits of text files that the draft already had. */
  splices: Splice[]
  /** Files that have the lesson's own content again. */
  back: string[]
  open: string[]
  active: string
}

/** An edit of a text: replaces `drop` characters at `at`. */
export interface Splice {
  path: string
  at: number
  drop: number
  text: string
}

/** The journal's content: the steps since the stored draft. Older versions of the page wrote the whole draft. */
export type JournalContent = Draft | readonly Step[]

/** Synchronous storage, because asynchronous work may not finish while a tab closes. */
export interface Journal {
  write(lessonId: string, steps: readonly Step[]): void
  read(lessonId: string): JournalContent | null
  clear(lessonId: string): void
}

/** The messages that tabs of one browser send each other about a lesson. */
export type TabMessage = { lessonId: string; tab: string } &
  /** This tab has opened the lesson, and owns it unless another one does. */
  (
    | { type: 'hello' }
    /** This tab waits for the lesson, and asks whether its owner is still there. */
    | { type: 'ask' }
    /** This tab owns it. */
    | { type: 'held'; term: number }
    /** The owner has closed the lesson. */
    | { type: 'released' }
    | { type: 'saved'; version: number }
    /** A former owner passes on edits that the browser has refused to store. */
    | { type: 'unsaved'; draft: Draft }
  )

export interface TabChannel<Message = TabMessage> {
  post(message: Message): void
  listen(listener: (message: Message) => void): () => void
  /** Whether this tab is out of sight. Without it, the tab counts as visible. */
  isHidden?(): boolean
}

/** Edits that are not yet in the folder, by path: the last common text and the new one; null means no file. */
export type UnwrittenEdits = Record<string, { before: FileContent | null; text: FileContent | null }>

/** The journal for folders. They need no stored draft, because the folder itself holds the files. */
export interface FolderJournal {
  write(folderId: string, unwritten: UnwrittenEdits): void
  read(folderId: string): UnwrittenEdits | null
  clear(folderId: string): void
}

/** The variant of each lesson that was drawn for the learner. */
export interface VariantStorage {
  read(lessonId: string): unknown
  write(lessonId: string, variant: number): void
}
