import { DRAFT_NOTE_FILE } from '../../../authoring/editing/draft.ts'
import { computeFileEdits, selectTextFiles, type FileEdits, type Files } from '../../../contract/files.ts'
import { pickImages } from '../../../course/lesson/images.ts'
import { mergeVersions } from '../../workbench/versions/stores/merge.ts'
import type { Version, VersionPorts } from '../../workbench/versions/stores/types.ts'
import { isProved, type ProofState } from './proof.ts'

export const VERSION_MINUTES = 5

/** Pictures and models would make each version large, and nobody edits them here. */
export function pickVersionedFiles(draft: Files): Files {
  const pictures = pickImages(draft)
  return Object.fromEntries(
    Object.entries(selectTextFiles(draft)).filter(
      ([path]) => path !== DRAFT_NOTE_FILE && !Object.hasOwn(pictures, path),
    ),
  )
}

export interface History {
  /** Is told the draft as it was before each edit. */
  beforeEdit(draft: Files, proof: ProofState): void
  /** Makes the next edit keep a version, however recent the last one is. */
  mark(): void
  load(): Promise<Version[]>
  beforeReplacing(draft: Files): Promise<void>
  /** Keeps the present draft, and returns the edits that turn it into the version. */
  leaveFor(version: Version, draft: Files): Promise<FileEdits>
}

/**
 * [AU4] Keeps a draft as it was before the first edit of a visit or of another version, and every few minutes. A version has whole
 * files, so that it still fits after the draft has come out of a backup.
 */
export function createHistory(draftId: string, ports: Pick<VersionPorts, 'versionStorage' | 'now'>): History {
  let last = -Infinity
  async function keep(draft: Files, result: Pick<Version, 'outcome' | 'passed' | 'total'>): Promise<void> {
    const version = { at: (last = ports.now()), edits: pickVersionedFiles(draft), ...result }
    await (await ports.versionStorage()).update(draftId, (stored) => mergeVersions([version], stored))
  }
  const beforeReplacing = (draft: Files) => keep(draft, { outcome: 'replaced', passed: 0, total: 0 })
  return {
    beforeReplacing,
    beforeEdit(draft, proof) {
      if (ports.now() - last < VERSION_MINUTES * 60_000) return
      const rows = proof.status === 'done' ? proof.rows : []
      const outcome = rows.length === 0 ? 'unchecked' : isProved(proof) ? 'passed' : 'failed'
      // If the storage is full, saving the draft fails too, and the editor says so.
      keep(draft, { outcome, passed: rows.filter(({ ok }) => ok).length, total: rows.length }).catch(() => {})
    },
    mark: () => void (last = -Infinity),
    load: async () => (await ports.versionStorage()).load(draftId),
    async leaveFor(version, draft) {
      await beforeReplacing(draft)
      return computeFileEdits(pickVersionedFiles(draft), version.edits as Files)
    },
  }
}
