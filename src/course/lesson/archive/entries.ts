import * as z from 'zod/mini'

/** An address names a content of the archive. A listing is a content that has the address of each file by its path. */
const [address, listing] = [z.string(), z.string()]
/** In a course with numbered editions: added since the last release. */
const draft = z.optional(z.literal(true))

/** [D42] The entries of an archive. Users keep them for years, so a new key must be optional. */
export const entrySchema = z.discriminatedUnion('type', [
  /** [D14] The starter, checks and scoring of one variant. */
  z.looseObject({
    type: z.literal('lesson'),
    start: listing,
    checks: listing,
    asked: z.array(z.string()),
    seeds: z.array(z.int()),
    points: z.number(),
    guards: z.array(z.string()),
    /** The numbered edition that first had it. Absent if all editions know it. */
    edition: z.optional(z.int()),
    draft,
  }),
  /** [Z10] A drill or an exam. Its other keys are those of `editionSchema`. */
  z.looseObject({
    type: z.literal('sitting'),
    id: z.string(),
    course: z.string(),
    faultline: z.string(),
    start: listing,
    tasks: z.array(address),
    draft,
  }),
  /** [D20] The whole folder, in this numbered edition and up to its next release. */
  z.looseObject({ type: z.literal('release'), edition: z.int(), files: listing }),
  /** The folder differs from its last release. */
  z.looseObject({ type: z.literal('edit'), digest: z.string() }),
  /** Tells instructors what an edition changes. It gets its number at the release. */
  z.looseObject({ type: z.literal('note'), edition: z.optional(z.int()), text: z.string() }),
])

export type Entry = z.infer<typeof entrySchema>
export type EntryOfType<Type extends Entry['type']> = Extract<Entry, { type: Type }>

export const ENTRY_TYPES: readonly unknown[] = [
  'lesson',
  'sitting',
  'release',
  'edit',
  'note',
] satisfies Entry['type'][]

/** The contents that an entry refers to. */
export function listEntryReferences(entry: Entry): { listings: string[]; others: string[] } {
  if (entry.type === 'lesson') return { listings: [entry.start, entry.checks], others: [] }
  if (entry.type === 'sitting') return { listings: [entry.start], others: entry.tasks }
  return { listings: entry.type === 'release' ? [entry.files] : [], others: [] }
}
