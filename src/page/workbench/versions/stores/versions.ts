import { createStore, type StoreApi } from 'zustand/vanilla'
import { summariseChecks } from '../../../shared/stores/progress/check-summary.ts'
import type { Verdict } from '../../../shared/stores/contract.ts'
import { applyEdits, computeFileEdits, type ProjectFiles } from '../../../shared/stores/files.ts'
import { hasSameEdits } from '../../../lab/stores/saving/journal-steps.ts'
import { retrier } from '../../../shared/stores/storage/retry.ts'
import type { LessonProgress } from '../../../shared/stores/ports.ts'
import { canLoseUnaidedPass, type ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { canEdit, type WorkspaceStore } from '../../../lab/stores/workspace.ts'
import { mergeVersions } from './merge.ts'
import type { Version, VersionPorts } from './types.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'

interface VersionsState {
  /** Latest first. */
  versions: readonly Version[]
  /** Why versions are not stored, in words for the learner; '' while they are. */
  problem: string
  /** Reads the stored versions again, because another tab or a backup may have added some. */
  load(): Promise<void>
  /** Keeps the files of a Check. `verdict` is null if the checks could not run. */
  keep(files: ProjectFiles, verdict: Verdict | null): Promise<void>
  /** Keeps files that are being replaced, unless they are the starter or a version already. `at` is now by default. */
  keepReplaced(files: ProjectFiles, at?: number): void
  /**
   * Replaces the learner's files as a loss that can be undone, and keeps the present ones as a version. `same`: they
   * are that version already. `held`: another tab is editing them. `unconfirmed`: [A22] the version is from before the
   * learner started over and may contain the solution, so they have to confirm its use first.
   */
  restore(version: Pick<Version, 'edits'> & Partial<Version>): 'restored' | 'same' | 'held' | 'unconfirmed'
}

export type VersionsStore = StoreApi<VersionsState>

export interface VersionedStores extends LessonStores {
  /** The files of each Check. Only in the learner's own work on a lesson. Loaded when first used. */
  versions?: () => Promise<VersionsStore>
}

const NOT_STORED = 'These versions last only while this page is open: the browser’s storage is full or blocked.'

/** [U58] The versions of a lesson's files that the learner can compare and restore. */
export function createVersions(
  lessonId: string,
  workspace: WorkspaceStore,
  progress: ProgressStore,
  ports: Pick<VersionPorts, 'versionStorage' | 'now' | 'timers'>,
): VersionsStore {
  const { start } = workspace.getState()
  /** Those that the browser has refused so far. */
  let unstored: Version[] = []

  return createStore<VersionsState>()((set, get) => {
    const show = (known: readonly Version[], problem: string): void =>
      set({ versions: withPassedWork(mergeVersions(unstored, known), progress.getState().byLesson[lessonId]), problem })

    const retry = retrier(ports.timers, store)

    function add(version: Omit<Version, 'at'>, at = ports.now()): Promise<void> {
      unstored = mergeVersions([{ ...version, at }], unstored)
      show(get().versions, get().problem)
      return store()
    }

    async function store(): Promise<void> {
      const adding = unstored
      try {
        const stored = await (await ports.versionStorage()).update(lessonId, (own) => mergeVersions(adding, own))
        unstored = unstored.filter((one) => !adding.includes(one))
        show(stored, '')
      } catch {
        show(get().versions, NOT_STORED)
        retry.soon()
      }
    }

    return {
      versions: [],
      problem: '',
      async load() {
        try {
          const stored = await (await ports.versionStorage()).load(lessonId)
          show(stored, unstored.length > 0 ? get().problem : '')
        } catch {
          show(get().versions, NOT_STORED)
        }
      },
      keep(files, verdict) {
        const checks = summariseChecks(verdict?.results ?? [])
        const passed = checks.filter(({ outcome }) => outcome === 'passed').length
        const outcome = checks.length === 0 ? 'unchecked' : passed === checks.length ? 'passed' : 'failed'
        return add({ edits: computeFileEdits(start, files), outcome, passed, total: checks.length })
      },
      keepReplaced(files, at) {
        const edits = computeFileEdits(start, files)
        if (Object.keys(edits).length > 0 && !get().versions.some((kept) => hasSameEdits(kept.edits, edits)))
          void add({ edits, outcome: 'replaced', passed: 0, total: 0 }, at)
      },
      restore(version) {
        const { files, hold, active, applyEdits: change } = workspace.getState()
        const restored = applyEdits(start, version.edits)
        const changes = computeFileEdits(files, restored)
        const paths = Object.keys(changes)
        if (paths.length === 0) return 'same'
        if (!canEdit(hold)) return 'held'
        const own = progress.getState().byLesson[lessonId]
        if ((version.at ?? Infinity) < (own?.startedOver ?? 0) && canLoseUnaidedPass(own)) return 'unconfirmed'
        get().keepReplaced(files)
        const shown = [active, ...paths].find((path) => paths.includes(path) && restored[path] !== undefined)
        change(changes, shown)
        return 'restored'
      },
    }
  })
}

/** A lesson that passed in an earlier release or on another device has its passing files only in the progress. */
function withPassedWork(versions: Version[], progress: LessonProgress | undefined): Version[] {
  if (progress?.work === undefined) return versions
  const { work, finished = 0, total } = progress
  if (versions.some(({ outcome, edits }) => outcome === 'passed' && hasSameEdits(edits, work.edits))) return versions
  const version: Version = { at: finished, edits: work.edits, outcome: 'passed', passed: total, total }
  return [...versions, version].sort((a, b) => b.at - a.at)
}
