import { createStore } from 'zustand/vanilla'
import type { FileEdits } from '../../../contract/files.ts'
import { computeFilesDigest } from '../../../contract/link-encoding.ts'
import { formatProblem } from '../../../contract/usage-error.ts'
import type { WorkspaceStore } from '../../lab/stores/workspace.ts'
import { withOutdatedRows, type Proof, type ProofState } from './proof.ts'
import type { ParsedDraft } from './read-draft.ts'
import type { ServedLesson } from './served-lesson.ts'

/**
 * [AU24] Fills the table with the results of `faultline author`, which count only while they are about the files in the
 * page. `keepUp` makes the edits that follow from them, and returns whether it did.
 */
export function followServedProof(
  announced: ServedLesson['announced'],
  files: WorkspaceStore,
  keepUp: (edits: FileEdits) => boolean,
): Proof {
  const store = createStore<ProofState>()(() => ({ status: 'running', rows: [], earlier: [], broken: [], advice: [] }))
  let read: { reading: ParsedDraft; digest: string } | undefined

  function outdate(): void {
    const { hold, save } = files.getState()
    const isStuck = hold === 'conflict' || save.kind === 'memory'
    store.setState({ ...withOutdatedRows(store.getState()), status: isStuck ? 'unsaved' : 'running' })
  }

  function update(): void {
    const { results } = announced.getState()
    if (read?.reading.draft !== files.getState().files || results?.digest !== read.digest) return outdate()
    const { status, prefix, variants, problems, broken, wants, notes, upkeep } = results
    if (keepUp(upkeep)) return
    // The page has found most mistakes itself, but not those of the course.
    const shown = new Set(read.reading.loaded.problems.map(formatProblem))
    const others = problems.map(formatProblem).filter((problem) => !shown.has(problem))
    const { earlier = [] } = status === 'running' ? withOutdatedRows(store.getState()) : {}
    const shorten = (text: string): string => text.replaceAll(prefix, '')
    store.setState({
      status,
      rows: variants.map((row) => ({ ...row, problems: row.problems.map(shorten) })),
      earlier,
      broken: [...others.map((problem) => problem.replace(/\n\s*/, '. ')), ...broken.map(shorten)],
      advice: [...wants.map((want) => `Still missing: ${want}`), ...notes.map((note) => `Note: ${shorten(note)}`)],
    })
  }

  const stops = [
    announced.subscribe(update),
    files.subscribe((now, before) => void ((now.hold !== before.hold || now.save !== before.save) && update())),
  ]
  return {
    store,
    outdate,
    begin(reading) {
      read = { reading, digest: computeFilesDigest(reading.draft) }
      update()
    },
    dispose: () => stops.forEach((stop) => stop()),
  }
}
