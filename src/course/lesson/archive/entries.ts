import * as z from 'zod/mini'

/** An address names a content of the archive. A listing is a content that has the address of each file by its path. */
const [address, listing] = [z.string(), z.string()]

/** [D42] The entries of an archive. A change to one needs a reader for its earlier form, in restore.ts. */
export const entrySchema = z.discriminatedUnion('type', [
  /** [D14] One variant of a lesson, a drill or an exam. Its other keys are those of `editionSchema`. */
  z.looseObject({
    type: z.literal('edition'),
    id: z.string(),
    start: listing,
    checks: listing,
    world: z.optional(address),
    sitting: z.optional(z.looseObject({ tasks: z.array(address) })),
    mails: z.optional(address),
    /** In a course with numbered editions: the first that had it. Absent if all of them know it. */
    edition: z.optional(z.int()),
    /** In such a course: added since the last release. */
    draft: z.optional(z.literal(true)),
  }),
  /** [D20] The whole folder, in this numbered edition and up to its next release. */
  z.looseObject({ type: z.literal('release'), edition: z.int(), files: listing }),
  /** The folder differs from its last release. */
  z.looseObject({ type: z.literal('edit'), digest: z.string() }),
  /** Tells instructors what an edition changes. It gets its number at the release. */
  z.looseObject({ type: z.literal('note'), edition: z.optional(z.int()), text: z.string() }),
  /** Release 1.1 wrote these two in place of `edition`. Only restore.ts reads them. */
  z.looseObject({ type: z.literal('lesson'), start: listing, checks: listing }),
  z.looseObject({ type: z.literal('sitting'), id: z.string(), start: listing, tasks: z.array(address) }),
])

export type Entry = z.infer<typeof entrySchema>
export type EntryOfType<Type extends Entry['type']> = Extract<Entry, { type: Type }>

export const ENTRY_TYPES: readonly unknown[] = entrySchema.def.options.flatMap(({ shape }) => shape.type.def.values)

/** The contents that an entry refers to. */
export function listEntryReferences(entry: Entry): { listings: string[]; others: string[] } {
  if (entry.type !== 'edition') return { listings: entry.type === 'release' ? [entry.files] : [], others: [] }
  const { start, checks, world, sitting, mails } = entry
  return { listings: [start, checks], others: [world ?? [], sitting?.tasks ?? [], mails ?? []].flat() }
}
