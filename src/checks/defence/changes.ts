import * as z from 'zod/mini'
import type { Change } from '../../contract/defence.ts'
import type { Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import type { SpareEngine } from '../../contract/runtime.ts'
import { selectPython } from '../locate/python-program.ts'
import { causeSchema, markedSchema, mistakeSchema, openMutator, type AskMutator } from './mutator.ts'
import { applyChanges } from './releases.ts'

const slipSchema = z.extend(mistakeSchema, {
  /** Its line is not from an earlier milestone. */
  isNew: z.boolean(),
  /** Set if it is latent. */
  cause: z.optional(causeSchema),
})
const listSchema = z.object({ mistakes: z.array(slipSchema), marked: markedSchema })
const disguisedSchema = z.object({ bug: z.string(), line: z.int(), twin: z.string() })

export type Mistake = Omit<z.infer<typeof slipSchema>, 'patches'> & Change

/** [DF1] Proposes changes to the lines that a learner has written. */
export class Changes {
  readonly #ask: AskMutator
  readonly #learner: Record<string, string>

  /** `program`: the files of python/defence, with those that it imports. */
  constructor(engine: Pick<SpareEngine, 'exec'>, program: Files, files: Files) {
    this.#ask = openMutator(engine, program, files)
    this.#learner = selectPython(files)
  }

  /** Returns mistakes in the order in which to try them, and files that print `<reached BLOCK>` as they run. */
  async listMistakes(
    lesson: Pick<Lesson, 'start' | 'milestone'>,
    seed: string,
  ): Promise<{ mistakes: Mistake[]; marked: Files }> {
    const task = { seed, given: selectPython(lesson.start), starter: selectPython(buildStarterFiles(lesson)) }
    const { mistakes, marked } = listSchema.parse(await this.#ask('slips', task))
    const patched = mistakes.map(({ patches, ...mistake }) => ({
      ...mistake,
      source: applyChanges(this.#learner, [{ patches }])[mistake.file] as string,
    }))
    return { mistakes: patched, marked }
  }

  /** [DF2] Returns the mistake among harmless edits, its line there, and a twin that has only such edits. */
  async disguise(
    { id, file, source, line }: Mistake,
    seed: string,
  ): Promise<{ change: Change; line: number; twin: Change | null }> {
    const task = { seed: `${seed} ${id}`, mistake: { file, source, line } }
    const made = disguisedSchema.parse(await this.#ask('twins', task))
    const twin = made.twin === this.#learner[file] ? null : { file, source: made.twin }
    return { change: { file, source: made.bug }, line: made.line, twin }
  }
}
