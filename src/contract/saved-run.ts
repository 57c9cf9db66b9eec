import * as z from 'zod/mini'

/**
 * A checkpoint that another engine can continue from (SPEC C5). Its content is in numbered parts, which only an engine
 * reads. Successive checkpoints of a run share the parts that have not changed.
 */
export const savedRunSchema = z.object({
  /** Identifies the sandbox that made it. No other can use it. */
  build: z.string(),
  /** Its moment in virtual ns, and the length of the log then. */
  now: z.number(),
  events: z.int(),
  /** The numbers of all its parts. The first one describes the others. */
  parts: z.array(z.int()),
})
export type SavedRun = z.infer<typeof savedRunSchema>

/** Stores a part, which is compressed with gzip. */
export type KeepPart = (id: number, part: Blob) => Promise<void>

/** A checkpoint with its parts, in the same order as their numbers. */
export interface StoredRun {
  saved: SavedRun
  parts: Blob[]
}

/** Why a run starts from the beginning: the checkpoint is from another build, from another run, or unreadable. */
export const refusalSchema = z.enum(['build', 'run', 'damaged'])
export type Refusal = z.infer<typeof refusalSchema>

/** The most bytes that an engine may send for one checkpoint, before compression. */
export const MAX_SAVED_BYTES = 1e9
