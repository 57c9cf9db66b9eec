import * as z from 'zod/mini'
import type { Answer, Challenge, Mark } from '../../../../contract/defence.ts'
import { fileEditsSchema } from '../../../../contract/files.ts'
import { isRecord } from '../../../../lib/is-record.ts'
import type { ActivityStorage } from '../../../shared/stores/ports.ts'

/** Only this page writes these, so a glance is enough. */
const record = <T>() => z.custom<T>(isRecord)

const savedSchema = z.object({
  /** What is examined, as changes to the lesson's files. A later pass does not alter it. */
  edits: fileEditsSchema,
  /** With these two, drawing again gives the same challenges. */
  seed: z.string(),
  practised: z.array(z.string()),
  challenges: z.array(record<Challenge>()),
  /** No more challenges will come. */
  isDrawn: z.boolean(),
  /** An answer is stored before it is marked, so there may be one more of these than of marks. */
  answers: z.array(record<Answer>()),
  marks: z.array(record<Mark>()),
  /** The index of the challenge in view; -1 before the first. */
  at: z.int(),
  /** These two belong to the challenge in view. */
  prediction: z.optional(z.int()),
  draft: z.optional(record<Answer>()),
  /** When the score became final, in ms since 1970. */
  ended: z.optional(z.number()),
})
export type SavedDefence = z.infer<typeof savedSchema>

const entrySchema = z.object({
  version: z.literal(1),
  /** The lesson's id. Release 1.1 put a space and the date after that of a daily challenge. */
  topic: z.pipe(
    z.string(),
    z.transform((topic) => topic.replace(/ \w{3} \w{3} \d\d \d{4}$/, '')),
  ),
  defence: savedSchema,
})

/** The name under which a lesson's defence is stored. */
export const nameDefence = (lessonId: string): string => `defence:${lessonId}`

/** A defence is stored from its first challenge until the learner has seen its score. */
export const hasUnfinishedDefence = (storage: ActivityStorage, lessonId: string): boolean =>
  entrySchema.safeParse(storage.read(nameDefence(lessonId))).success

/** [DF15] The stored copy of a defence. */
export class KeptDefence {
  readonly #storage: ActivityStorage
  readonly #name: string
  readonly #topic: string
  /** What the storage had when this tab last read or wrote it. */
  #known = ''

  /** Whatever is stored under `name` for another `topic` is ignored, and replaced. */
  constructor(storage: ActivityStorage, { name, topic }: Record<'name' | 'topic', string>) {
    this.#storage = storage
    this.#name = name
    this.#topic = topic
  }

  read(): SavedDefence | undefined {
    this.#known = this.#stored()
    const { data } = entrySchema.safeParse(JSON.parse(this.#known))
    return data?.topic === this.#topic ? data.defence : undefined
  }

  /** Whether another tab has written it since this one last read or wrote it. */
  hasChanged(): boolean {
    return this.#stored() !== this.#known
  }

  /** Returns false if the browser refuses. */
  keep(defence: SavedDefence): boolean {
    const isStored = this.#storage.write(this.#name, { version: 1, topic: this.#topic, defence })
    // An earlier state would ask again for an answer that has been revealed since.
    if (!isStored) this.#storage.write(this.#name, null)
    this.#known = this.#stored()
    return isStored
  }

  clear(): void {
    if (!this.hasChanged()) this.#storage.write(this.#name, null)
  }

  #stored(): string {
    return JSON.stringify(this.#storage.read(this.#name) ?? null)
  }
}
