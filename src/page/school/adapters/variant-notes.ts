import { detectVariant } from '../../../contract/lesson-variants.ts'
import type { VariantStorage } from '../../shared/stores/storage/types.ts'
import type { WorkPorts, WorkSync } from '../platform/adapters/work-sync.ts'

export type DraftSync = Pick<WorkSync, 'restore' | 'toStore'>

/** [G20] Files may arrive for another variant than this browser has drawn, and an open lesson cannot change its own. */
export const withVariantNotes = (
  work: WorkSync,
  drawn: VariantStorage,
  { drafts, variantsOf }: Pick<WorkPorts, 'drafts' | 'variantsOf'>,
): DraftSync => ({
  toStore: (id, stored) => work.toStore(id, stored),
  async restore(id, stored, earlier) {
    const notes = await work.restore(id, stored, earlier)
    const before = drawn.read(id)
    const start = typeof before === 'number' ? (await drafts.load(id))?.start : undefined
    const variant = start && detectVariant(await variantsOf(id), start)
    if (variant === undefined || variant === before) return notes
    drawn.write(id, variant)
    return [
      ...notes,
      'Your files belong to another variant of this lesson. If it is open, reload to switch to that one.',
    ]
  },
})
