import * as z from 'zod/mini'
import type { Answer, Challenge, Mark } from '../../../contract/defence.ts'
import { fileEditsSchema } from '../../../contract/files.ts'
import { isRecord } from '../../../lib/is-record.ts'
import type { SittingStorage } from '../ports.ts'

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

const entrySchema = z.object({ version: z.literal(1), topic: z.string(), tab: z.string(), defence: savedSchema })

/** The name under which a lesson's defence is stored. */
export const nameDefence = (lessonId: string): string => `defence:${lessonId}`

/** A defence is stored from its first challenge until the learner has seen its score. */
export const hasUnfinishedDefence = (storage: SittingStorage, lessonId: string): boolean =>
  entrySchema.safeParse(storage.read(nameDefence(lessonId))).success

/** `elsewhere`: another tab has taken the defence over. `refused`: the browser's storage is full or blocked. */
export type Keeping = 'kept' | 'elsewhere' | 'refused'

/** [DF15] The stored copy of a defence. It belongs to the tab that opened it last, so no challenge is answered twice. */
export class KeptDefence {
  readonly #storage: SittingStorage
  readonly #name: string
  readonly #topic: string
  readonly #tab: string
  #wasStored = false

  /** Whatever is stored under `name` for another `topic` is ignored, and replaced. */
  constructor(storage: SittingStorage, { name, topic, tab }: Record<'name' | 'topic' | 'tab', string>) {
    this.#storage = storage
    this.#name = name
    this.#topic = topic
    this.#tab = tab
  }

  /** Returns the unfinished defence, if there is one, which is this tab's from now on. */
  takeOver(): SavedDefence | undefined {
    const defence = this.#read()?.defence
    if (defence) this.#write(defence)
    return defence
  }

  keep(defence: SavedDefence): Keeping {
    if (!this.#isOwn()) return 'elsewhere'
    return this.#write(defence) ? 'kept' : 'refused'
  }

  clear(): void {
    if (this.#isOwn()) this.#storage.write(this.#name, null)
  }

  #isOwn(): boolean {
    const stored = this.#read()
    return stored ? stored.tab === this.#tab : !this.#wasStored
  }

  #read() {
    const { data } = entrySchema.safeParse(this.#storage.read(this.#name))
    return data?.topic === this.#topic ? data : undefined
  }

  #write(defence: SavedDefence): boolean {
    this.#wasStored = this.#storage.write(this.#name, { version: 1, topic: this.#topic, tab: this.#tab, defence })
    // An earlier state would ask again for an answer that has been revealed since.
    if (!this.#wasStored) this.#storage.write(this.#name, null)
    return this.#wasStored
  }
}
