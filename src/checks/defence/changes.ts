import * as z from 'zod/mini'
import type { Change } from '../../contract/defence.ts'
import type { Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import type { SpareEngine } from '../../contract/runtime.ts'
import { askProgram, patchSchema, selectPython } from '../locate/python-program.ts'

/** What python/defence/defend.py prints. */
const mistakeSchema = z.object({
  id: z.string(),
  line: z.int(),
  /** It matters only when one of these blocks of code runs. A declaration can also keep a request from getting there. */
  blocks: z.array(z.string()),
  isDeclaration: z.boolean(),
  definition: z.object({ name: z.string(), kind: z.string(), lines: z.tuple([z.int(), z.int()]) }),
  patch: patchSchema,
})
const listSchema = z.object({ mistakes: z.array(mistakeSchema), marked: z.record(z.string(), z.string()) })
const disguisedSchema = z.object({ bug: z.string(), line: z.int(), twin: z.string() })

export type Mistake = Omit<z.infer<typeof mistakeSchema>, 'patch'> & Change

/** No service runs these. */
const TESTS = /(^|\/)(tests?\/|test_[^/]*$|conftest\.py$)/

/** [DF1] Proposes changes to the lines that a learner has written. */
export class Changes {
  readonly #engine: Pick<SpareEngine, 'exec'>
  readonly #program: Files
  readonly #learner: Record<string, string>

  /** `program`: the files of python/defence, with those that it imports. */
  constructor(engine: Pick<SpareEngine, 'exec'>, program: Files, files: Files) {
    this.#engine = engine
    this.#program = program
    this.#learner = Object.fromEntries(Object.entries(selectPython(files)).filter(([path]) => !TESTS.test(path)))
  }

  /** Returns mistakes in the order in which to try them, and files that print `<reached BLOCK>` as they run. */
  async listMistakes(
    lesson: Pick<Lesson, 'start' | 'milestone'>,
    seed: string,
  ): Promise<{ mistakes: Mistake[]; marked: Files }> {
    const task = { seed, given: selectPython(lesson.start), starter: selectPython(buildStarterFiles(lesson)) }
    const { mistakes, marked } = listSchema.parse(await this.#ask(task))
    const patched = mistakes.map(({ patch: { file, start, end, lines }, ...mistake }) => {
      const source = this.#learner[file]!.split('\n').toSpliced(start, end - start, ...lines)
      return { ...mistake, file, source: source.join('\n') }
    })
    return { mistakes: patched, marked }
  }

  /** [DF2] Returns the mistake among harmless edits, its line there, and a twin that has only such edits. */
  async disguise(
    { id, file, source, line }: Mistake,
    seed: string,
  ): Promise<{ change: Change; line: number; twin: Change | null }> {
    const made = disguisedSchema.parse(await this.#ask({ seed: `${seed} ${id}`, mistake: { file, source, line } }))
    const twin = made.twin === this.#learner[file] ? null : { file, source: made.twin }
    return { change: { file, source: made.bug }, line: made.line, twin }
  }

  #ask(question: object): Promise<unknown> {
    return askProgram(this.#engine, this.#program, 'defend.py', { learner: this.#learner, ...question })
  }
}
