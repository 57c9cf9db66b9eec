import { computeFileEdits } from '../files.ts'
import type { Lesson } from '../contract.ts'
import type { StorePorts } from '../ports.ts'
import { getInitialContent, computeLoss, type WorkspaceState, type WorkspaceStore } from '../workspace.ts'
import { applyJournalSteps, diffDrafts } from './journal-steps.ts'
import { keepDesign } from './keep-design.ts'
import type { Draft, JournalContent, TabMessage } from './types.ts'

/** How long (ms) an edit waits for the next one before it is saved, and how long at most during steady typing. */
const SAVE_AFTER_MS = 250
const SAVE_WITHIN_MS = 500

type AutosavePorts = Pick<StorePorts, 'drafts' | 'journal' | 'tabs' | 'timers'>

export interface Autosave {
  /** Saves waiting edits at once, because the tab may close any moment. */
  flushNow(): void
  /** Takes over editing; the other tab becomes read-only. */
  takeOver(): Promise<void>
  /** Drops this tab's unsaved edits, shows the other tab's version, and stays read-only. */
  yieldToOther(): Promise<void>
  /** Saves unsaved edits and closes the lesson. */
  dispose(): Promise<void>
}

/** For files that do not belong to the learner. */
export const NO_AUTOSAVE: Autosave = {
  flushNow() {},
  takeOver: async () => {},
  yieldToOther: async () => {},
  dispose: async () => {},
}

interface LoadedDraft {
  /** The learner's work. It differs from `stored` if the journal has newer edits, which still have to be saved. */
  draft: Draft | null
  stored: Draft | null
  /** Why nothing could be read, in words for the learner. */
  problem: string
}

/**
 * Returns the newer of two drafts: the stored one, or the one that a tab could only write to the journal before it
 * closed.
 */
export async function loadDraft(
  lessonId: string,
  ports: Pick<AutosavePorts, 'drafts' | 'journal'>,
): Promise<LoadedDraft> {
  const journalled = ports.journal.read(lessonId)
  let stored: Draft | null = null
  let problem = ''
  try {
    stored = await ports.drafts.load(lessonId)
  } catch (error) {
    problem = describeStorageError(error)
  }
  return { draft: journalled === null ? stored : withJournal(stored, lessonId, journalled), stored, problem }
}

const nothing = (lessonId: string): Draft => ({ lessonId, version: 0, edits: {}, open: [], active: '' })

function withJournal(stored: Draft | null, lessonId: string, journalled: JournalContent): Draft | null {
  const from = stored ?? nothing(lessonId)
  const latest = 'edits' in journalled ? journalled : applyJournalSteps(from, journalled)
  return latest.version > from.version ? { ...latest, version: from.version } : stored
}

/**
 * Saves a workspace. Each edit goes into the journal at once, so that it survives even if the tab closes, and is stored
 * soon after. If two tabs show one lesson, only one may edit. No version is overwritten without the learner's consent.
 */
export function autosaveWorkspace(
  lesson: Lesson,
  workspace: WorkspaceStore,
  from: { stored: Draft | null; restored: boolean; tab: string },
  ports: AutosavePorts,
): Autosave {
  const lessonId = lesson.id
  const { drafts, journal, tabs, timers } = ports
  const { restored, tab } = from
  let stored = from.stored ?? nothing(lessonId)
  /** The draft that is being stored now. */
  let underWay: Draft | null = null
  let unsaved = restored
  /** The unsaved edits come from another tab's journal. That tab may still be open and about to store them. */
  let inherited = restored
  let timing: (() => void)[] = []
  let saving: Promise<void> | null = null

  const draftNow = (): Draft => {
    const { start, known, files, open, active } = workspace.getState()
    return {
      lessonId,
      version: stored.version + 1,
      tab,
      edits: computeFileEdits(start, files),
      open: [...open],
      active,
      start: { ...known },
    }
  }
  const say = (type: 'hello' | 'held' | 'take' | 'released') => tabs.post({ type, lessonId, tab })
  const isEditing = () => workspace.getState().hold === 'editing'

  const keepEdit = () => {
    unsaved = true
    inherited = false
    const draft = draftNow()
    // The tab may close before it knows whether the present save has succeeded, so the journal's steps can start from
    // either version.
    journal.write(
      lessonId,
      underWay === null ? [diffDrafts(stored, draft)] : [diffDrafts(stored, underWay), diffDrafts(underWay, draft)],
    )
    if (workspace.getState().save.kind === 'saved') workspace.setState({ save: { kind: 'saving' } })
    saveSoon()
  }
  const saveSoon = () => {
    const [latest = timers.after(SAVE_WITHIN_MS, () => void save()), pause] = timing
    pause?.()
    timing = [latest, timers.after(SAVE_AFTER_MS, () => void save())]
  }
  const waitNoLonger = () => {
    for (const cancel of timing) cancel()
    timing = []
  }

  /** Saves are sequential: a second one waits for the first, and includes the edits made since. */
  async function save(): Promise<void> {
    waitNoLonger()
    while (saving !== null) await saving
    if (!unsaved || !isEditing()) return
    saving = saveOnce().finally(() => {
      saving = null
    })
    await saving
  }

  async function saveOnce(): Promise<void> {
    const draft = draftNow()
    underWay = draft
    unsaved = false
    inherited = false
    try {
      if ((await drafts.save(draft, stored.version)) === 'conflict') {
        unsaved = true
        workspace.setState({ hold: 'conflict' })
        return
      }
    } catch (error) {
      unsaved = true
      workspace.setState({ save: { kind: 'memory', reason: describeStorageError(error) } })
      return
    } finally {
      underWay = null
    }
    stored = draft
    // Edits made during the save may already be in the journal, but are not stored yet.
    if (!unsaved) journal.clear(lessonId)
    tabs.post({ type: 'saved', lessonId, tab, version: stored.version })
    if (!unsaved) workspace.setState({ save: { kind: 'saved' } })
  }

  /** Shows the stored version and drops this tab's unsaved edits. */
  async function readStored(): Promise<void> {
    const loaded = await drafts.load(lessonId).catch(() => null)
    if (loaded === null) return
    const draft = keepDesign(lesson, loaded)!
    stored = loaded
    unsaved = false
    quietly(() =>
      workspace.setState({
        ...getInitialContent(lesson, draft),
        known: draft.start ?? lesson.start,
        revision: workspace.getState().revision + 1,
        save: { kind: 'saved' },
      }),
    )
  }

  let quiet = false
  const quietly = (action: () => void) => {
    quiet = true
    try {
      action()
    } finally {
      quiet = false
    }
  }
  const unsubscribe = workspace.subscribe((now, before) => {
    if (!quiet && differs(now, before) && now.hold === 'editing') keepEdit()
  })

  const handlers: Record<TabMessage['type'], (message: TabMessage) => void> = {
    hello: () => {
      if (isEditing()) say('held')
    },
    held: () => {
      if (!isEditing() || (unsaved && !inherited)) return
      waitNoLonger()
      unsaved = false
      workspace.setState({ hold: 'reading' })
    },
    take: () => {
      if (isEditing()) void release()
    },
    released: () => {
      if (isEditing() && !unsaved) void readStored()
    },
    saved: (message) => {
      if (workspace.getState().hold === 'reading') void readStored()
      else if (message.type === 'saved' && message.version > stored.version && !unsaved) void readStored()
    },
  }
  async function release(): Promise<void> {
    await save()
    workspace.setState({ hold: 'reading' })
    say('released')
  }
  const unlisten = tabs.listen((message) => {
    if (message.lessonId === lessonId && message.tab !== tab) handlers[message.type](message)
  })
  say('hello')
  if (restored) saveSoon()

  return {
    flushNow: () => void save(),
    async takeOver() {
      const mine = workspace.getState().hold === 'conflict'
      if (!mine) await readStored()
      else stored = (await drafts.load(lessonId).catch(() => null)) ?? stored
      workspace.setState({ hold: 'editing' })
      say('take')
      if (mine) await save()
    },
    async yieldToOther() {
      const own = workspace.getState()
      await readStored()
      const { files, lost } = workspace.getState()
      if (files !== own.files) workspace.setState({ lost: [...lost, computeLoss('replacing', own, files)] })
      journal.clear(lessonId)
      workspace.setState({ hold: 'reading' })
    },
    async dispose() {
      await save()
      unsubscribe()
      unlisten()
      if (isEditing()) say('released')
    },
  }
}

const differs = (now: WorkspaceState, before: WorkspaceState) =>
  now.files !== before.files || now.open !== before.open || now.active !== before.active || now.known !== before.known

export function describeStorageError(error: unknown): string {
  const name = error instanceof Error ? error.name : ''
  if (name === 'QuotaExceededError') return 'The browser’s storage for this site is full.'
  if (name === 'NotFoundError') return 'This work was deleted from the browser’s storage.'
  if (name === 'SecurityError' || name === 'InvalidStateError') return 'The browser blocks storage for this site.'
  return 'The browser could not store your work.'
}
