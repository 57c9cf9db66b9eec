import { keepDesign } from '../../../../contract/milestones.ts'
import { computeFileEdits, type Lesson } from '../../../shared/stores/contract.ts'
import { getInitialContent, computeLoss, createWorkspace } from '../workspace.ts'
import type { WorkspaceState, WorkspaceStore } from '../workspace.ts'
import { isConnectionLost } from '../../../shared/stores/storage/connection.ts'
import { applyJournalSteps, diffDrafts, hasSameEdits } from './journal-steps.ts'
import { Ownership } from '../../../shared/stores/storage/ownership.ts'
import { retrier } from '../../../shared/stores/storage/retry.ts'
import type { Draft, JournalContent, TabMessage } from '../../../shared/stores/storage/types.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'

/** How long (ms) an edit waits for the next one before it is saved, and how long at most during steady typing. */
const SAVE_AFTER_MS = 250
const SAVE_WITHIN_MS = 500

type AutosavePorts = Pick<BasePorts, 'drafts' | 'journal' | 'tabs' | 'timers' | 'newId'>

export interface Autosave {
  /** Saves waiting edits at once, because the tab may close any moment. */
  flushNow(): void
  /** Takes over editing; the other tab becomes read-only. */
  takeOver(): Promise<void>
  /** Shows the other tab's version instead of this tab's unsaved edits, which can be brought back. */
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
  return { draft: withJournal(stored, lessonId, journalled), stored, problem }
}

const nothing = (lessonId: string): Draft => ({ lessonId, version: 0, edits: {}, open: [], active: '' })

function withJournal(stored: Draft | null, lessonId: string, journalled: JournalContent | null): Draft | null {
  if (journalled === null) return stored
  const from = stored ?? nothing(lessonId)
  const latest = 'edits' in journalled ? journalled : applyJournalSteps(from, journalled)
  return latest.version > from.version ? { ...latest, version: from.version } : stored
}

/**
 * Saves a workspace. Each edit goes into the journal at once, so that it survives even if the tab closes, and is stored
 * soon after. If two tabs show one lesson, only its owner may edit. No version is overwritten without the learner's
 * consent.
 */
export function autosaveWorkspace(
  lesson: Lesson,
  workspace: WorkspaceStore,
  from: { stored: Draft | null; restored: boolean; tab: string },
  ports: AutosavePorts,
): Autosave {
  const lessonId = lesson.id
  const conflictId = `${lessonId}:conflict`
  const { drafts, journal, tabs, timers } = ports
  const { restored, tab } = from
  let stored = from.stored ?? nothing(lessonId)
  /** The draft that is being stored now. */
  let underWay: Draft | null = null
  /** Whose edits the workspace has beyond `stored`. `inherited`: another tab's, which may yet store them itself. */
  let unsaved: 'none' | 'inherited' | 'own' = restored ? 'inherited' : 'none'
  let timing: (() => void)[] = []
  let saving: Promise<void> | null = null
  let isClosed = false
  /** The workspace is being given another tab's files. */
  let isFollowing = false

  const retry = retrier(timers, () => (unsaved === 'none' ? catchUp() : save()))
  const hold = () => workspace.getState().hold
  const hasOwnEdits = () => unsaved === 'own' || underWay !== null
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
  /** The files on which this tab's own edits were made. */
  let base = draftNow().edits

  function keepEdit(): void {
    unsaved = 'own'
    const draft = draftNow()
    // The tab may close before it knows whether the present save has succeeded, so the journal's steps can start from
    // either version.
    journal.write(
      lessonId,
      underWay === null ? [diffDrafts(stored, draft)] : [diffDrafts(stored, underWay), diffDrafts(underWay, draft)],
    )
    saveSoon()
  }
  /** [U101] Until the learner has chosen, their version is only in the journal, where it follows no stored one. */
  function keepConflict(): void {
    journal.write(conflictId, [diffDrafts(nothing(lessonId), draftNow())])
  }
  function saveSoon(): void {
    if (workspace.getState().save.kind === 'saved') workspace.setState({ save: { kind: 'saving' } })
    const [latest = timers.after(SAVE_WITHIN_MS, () => void save()), pause] = timing
    pause?.()
    timing = [latest, timers.after(SAVE_AFTER_MS, () => void save())]
  }
  function waitNoLonger(): void {
    for (const cancel of timing) cancel()
    timing = []
  }

  /** Saves are sequential: a second one waits for the first, and includes the edits made since. */
  async function save(): Promise<void> {
    waitNoLonger()
    while (saving !== null) await saving
    if (unsaved === 'none' || hold() === 'conflict' || (unsaved === 'inherited' && !ownership.isOwner)) return
    saving = saveOnce().finally(() => {
      saving = null
    })
    await saving
  }

  async function saveOnce(): Promise<void> {
    const [draft, whose] = [draftNow(), unsaved]
    underWay = draft
    unsaved = 'none'
    const outcome = await store(draft).catch((error: unknown) => ({ reason: describeStorageError(error) }))
    underWay = null
    // Edits made during the save are in the journal, but are not stored yet.
    const isLatest = unsaved === 'none'
    if (outcome === 'saved') {
      stored = draft
      base = draft.edits
      if (isLatest && ownership.isOwner) journal.clear(lessonId)
      if (isLatest) workspace.setState({ save: { kind: 'saved' } })
      return tabs.post({ type: 'saved', lessonId, tab, version: stored.version })
    }
    if (isLatest) unsaved = whose
    if (outcome === 'outdated' || (outcome === 'conflict' && unsaved === 'inherited'))
      return unsaved === 'own' ? saveOnce() : catchUp()
    if (outcome === 'conflict') return workspace.setState({ hold: 'conflict' })
    workspace.setState({ save: { kind: 'memory', reason: outcome.reason } })
    retry.soon()
  }

  /** `outdated`: another tab has stored nothing that this one lacks, and the draft has to follow that version. */
  async function store(draft: Draft): Promise<'saved' | 'outdated' | 'conflict'> {
    if ((await drafts.save(draft, stored.version)) === 'saved') return 'saved'
    const theirs = (await drafts.load(lessonId)) ?? nothing(lessonId)
    const isKnown = [stored.edits, base, draft.edits].some((edits) => hasSameEdits(edits, theirs.edits))
    if (!isKnown || theirs.version === stored.version) return 'conflict'
    stored = theirs
    return 'outdated'
  }

  function show(given: Draft): void {
    const draft = keepDesign(lesson, given)!
    base = given.edits
    isFollowing = true
    try {
      workspace.setState({
        ...getInitialContent(lesson, draft),
        known: draft.start ?? lesson.start,
        revision: workspace.getState().revision + 1,
      })
    } finally {
      isFollowing = false
    }
  }

  /** [U97] Shows what other tabs have stored, or have only written to the journal, unless this one has edits. */
  async function catchUp(): Promise<void> {
    const [journalled, before] = [journal.read(lessonId), stored]
    const loaded = await drafts.load(lessonId).catch(() => undefined)
    if (isClosed || hasOwnEdits()) return
    if (stored !== before) return catchUp()
    stored = loaded ?? stored
    const latest = withJournal(stored, lessonId, journalled)!
    if (latest !== stored || stored.version !== before.version || stored.tab !== before.tab) {
      unsaved = latest === stored ? 'none' : 'inherited'
      show(latest)
    }
    if (unsaved !== 'none' && ownership.isOwner) saveSoon()
    else if (loaded === undefined) retry.soon()
    else if (unsaved === 'none') workspace.setState({ save: { kind: 'saved' } })
  }

  /** Edits that the browser has refused go straight to the next owner, because the journal may lack them too. */
  function handOver(): void {
    if (unsaved !== 'own' || hold() === 'conflict') return
    unsaved = 'inherited'
    tabs.post({ type: 'unsaved', lessonId, tab, draft: draftNow() })
  }

  function receive(draft: Draft): void {
    if (!hasOwnEdits()) {
      show(draft)
      keepEdit()
    } else if (!hasSameEdits(draft.edits, base)) keepAsLoss(getInitialContent(lesson, draft))
  }

  /** Lets the learner bring back a version that the present files have replaced. */
  function keepAsLoss(version: Pick<WorkspaceState, 'files' | 'open' | 'active'>): void {
    const { files, lost } = workspace.getState()
    const loss = computeLoss('replacing', version, files)
    if (Object.keys(loss.before).length > 0) workspace.setState({ lost: [...lost, loss] })
  }

  let changing = Promise.resolve()
  const ownership = new Ownership({ lessonId, tab }, ports, (isOwner) => {
    if (hold() !== 'conflict') changing = isOwner ? beginEditing() : endEditing()
  })
  async function beginEditing(): Promise<void> {
    await catchUp()
    if (ownership.isOwner && hold() === 'reading') workspace.setState({ hold: 'editing' })
  }
  async function endEditing(): Promise<void> {
    workspace.setState({ hold: 'reading' })
    await save()
    if (ownership.isOwner) return
    handOver()
    await catchUp()
  }

  const undecided = withJournal(null, lessonId, journal.read(conflictId))
  if (undecided) {
    show(undecided)
    unsaved = 'own'
    workspace.setState({ hold: 'conflict' })
  }
  const stops = [
    workspace.subscribe((now, before) => {
      if (now.hold === 'conflict') keepConflict()
      else if (before.hold === 'conflict') journal.clear(conflictId)
      else if (!isFollowing && differs(now, before) && now.hold === 'editing') keepEdit()
    }),
    tabs.listen((message: TabMessage) => {
      if (message.lessonId !== lessonId || message.tab === tab) return
      if (message.type === 'saved') void (hasOwnEdits() ? save() : catchUp())
      if (message.type === 'unsaved' && ownership.isOwner) receive(message.draft)
    }),
  ]
  ownership.claim()
  if (restored && ownership.isOwner) saveSoon()
  if (workspace.getState().save.kind === 'memory') retry.soon()

  return {
    flushNow: () => void save(),
    async takeOver() {
      ownership.take()
      await changing
      if (hold() !== 'conflict') return
      const theirs = await drafts.load(lessonId).catch(() => stored)
      if (hold() !== 'conflict') return
      stored = theirs ?? nothing(lessonId)
      keepAsLoss(getInitialContent(lesson, stored))
      workspace.setState({ hold: ownership.isOwner ? 'editing' : 'reading' })
      keepEdit()
      await save()
    },
    async yieldToOther() {
      const theirs = await drafts.load(lessonId).catch(() => undefined)
      if (theirs === undefined || hold() !== 'conflict') return
      const own = workspace.getState()
      unsaved = 'none'
      stored = theirs ?? nothing(lessonId)
      show(stored)
      keepAsLoss(own)
      if (ownership.isOwner) journal.clear(lessonId)
      workspace.setState({ hold: ownership.isOwner ? 'editing' : 'reading', save: { kind: 'saved' } })
    },
    async dispose() {
      await save()
      isClosed = true
      for (const stop of [...stops, retry.stop, waitNoLonger]) stop()
      ownership.release()
      handOver()
    },
  }
}

const differs = (now: WorkspaceState, before: WorkspaceState) =>
  now.files !== before.files || now.open !== before.open || now.active !== before.active || now.known !== before.known

export function describeStorageError(error: unknown): string {
  const name = error instanceof Error ? error.name : ''
  if (name === 'QuotaExceededError') return 'The browser’s storage for this site is full.'
  if (name === 'NotFoundError') return 'This work was deleted from the browser’s storage.'
  if (name === 'SecurityError') return 'The browser blocks storage for this site.'
  if (isConnectionLost(error)) return 'This page has lost its connection to the browser’s storage. Reloading may help.'
  return 'The browser could not store your work.'
}

/** Opens loaded work, and saves it from then on. `opened`: what the workspace begins with, if that is not the draft. */
export function openWork(lesson: Lesson, loaded: LoadedDraft, ports: AutosavePorts, opened = loaded.draft) {
  const workspace = createWorkspace(lesson, opened)
  if (loaded.problem !== '') workspace.setState({ save: { kind: 'memory', reason: loaded.problem } })
  const from = { stored: loaded.stored, restored: loaded.draft !== loaded.stored, tab: ports.newId() }
  return { workspace, autosave: autosaveWorkspace(lesson, workspace, from, ports) }
}
