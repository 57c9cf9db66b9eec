import { detectVariant } from '../../../contract/lesson-variants.ts'
import type { Files } from '../../../contract/files.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'

export interface VariantMemory {
  /** The learner's stored work on the lesson, if there is any. */
  draft: Pick<Draft, 'start' | 'edits'> | null
  /** The variant that the learner had before they changed anything. */
  kept: unknown
  keep(variant: number): void
  /** A whole number below this one, at random. */
  draw(below: number): number
}

/**
 * [G20] The variant of a lesson that a learner works on. Their work decides, also if it comes from another browser.
 * Work from before the lesson had variants belongs to the first.
 */
export function chosenVariant(
  variants: readonly Pick<Lesson, 'start' | 'checks'>[],
  { draft, kept, keep, draw }: VariantMemory,
): number {
  if (draft)
    return detectVariant(
      variants,
      draft.start ?? (Object.fromEntries(Object.entries(draft.edits).filter(([, file]) => file !== null)) as Files),
    )
  if (typeof kept === 'number' && kept in variants) return kept
  const drawn = draw(variants.length)
  keep(drawn)
  return drawn
}

/** The variant that a link was made on: `start` is the digest of its own files. */
export function linkedVariant(
  variants: readonly Pick<Lesson, 'start'>[],
  start: string,
  computeFilesDigest: (files: Files) => string,
): number {
  return Math.max(
    0,
    variants.findIndex((one) => computeFilesDigest(one.start) === start),
  )
}
