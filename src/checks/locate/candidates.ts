import * as z from 'zod/mini'
import type { Files } from '../../contract/files.ts'
import { changedLinesSchema, definitionSchema, type Definition, type Place } from '../../contract/location.ts'
import type { SpareEngine } from '../../contract/runtime.ts'
import { askProgram, patchSchema, selectPython } from './python-program.ts'

type Patch = z.infer<typeof patchSchema>

/** What python/locate/candidates.py prints. */
const candidatesSchema = z.array(
  z.object({
    target: definitionSchema,
    bypassed: z.array(definitionSchema),
    inSolution: z.string(),
    lines: z.optional(changedLinesSchema),
    wraps: z.optional(z.array(z.string())),
    patches: z.array(patchSchema),
  }),
)

/** A change to try: the swap of a definition for the model's, or with `lines` a small edit. */
export interface Candidate extends Place {
  /** The names around which an edit only adds something. */
  wraps?: string[] | undefined
  patches: Patch[]
}

const serviceOf = (path: string): string => (path.includes('/') ? path.split('/')[0]! : '')

/** Proposes changes to a learner's Python. */
export class Candidates {
  readonly #program: Files
  readonly #learner: Record<string, string>
  readonly #starter: Record<string, string>
  /** The files that the learner has changed or was asked to change. */
  readonly #editable: string[]

  /** `program`: the files of python/locate. `asked`: the paths that the solution changes. */
  constructor(program: Files, files: Files, starter: Files, asked: readonly string[]) {
    const [learner, given] = [selectPython(files), selectPython(starter)]
    this.#program = program
    this.#editable = Object.keys(learner).filter((path) => learner[path] !== given[path] || asked.includes(path))
    this.#learner = this.#ofEditedServices(learner)
    this.#starter = this.#ofEditedServices(given)
  }

  /** Whether the learner has written any Python. */
  get isEdited(): boolean {
    return this.#editable.some((path) => this.#learner[path] !== this.#starter[path])
  }

  /** Puts first the solution whose words are most like the learner's. */
  orderModels(models: readonly Files[]): Files[] {
    const own = wordsOf(this.#learner)
    const distance = (model: Files): number => {
      const theirs = wordsOf(this.#ofEditedServices(selectPython(model)))
      return [...new Set([...own, ...theirs])].filter((word) => own.has(word) !== theirs.has(word)).length
    }
    return models.toSorted((a, b) => distance(a) - distance(b))
  }

  swaps(engine: SpareEngine, model: Files): Promise<Candidate[]> {
    return this.#ask(engine, model, {})
  }

  /** The likeliest first. Without any definitions, they are in all that the learner has written. */
  edits(engine: SpareEngine, model: Files | undefined, within: Definition[]): Promise<Candidate[]> {
    return this.#ask(engine, model, { within })
  }

  /** Returns the files that these changes alter; null if two of them overlap. */
  apply(changes: readonly Candidate[]): Record<string, string> | null {
    const changed: Record<string, string> = {}
    const all = changes.flatMap(({ patches }) => patches)
    for (const [file, patches] of Map.groupBy(all, (patch) => patch.file)) {
      const [old, lines] = [this.#learner[file]?.split('\n') ?? [], [] as string[]]
      const added = new Set<string>()
      let done = 0
      for (const patch of patches.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
        if (patch.start < done) return null
        // Several changes may need the same import or helper.
        const addition = patch.start === patch.end && /^\n*\S/.test(patch.lines.join('\n')) && patch.lines.join('\n')
        if (addition && added.has(addition)) continue
        if (addition) added.add(addition)
        lines.push(...old.slice(done, patch.start), ...patch.lines)
        done = patch.end
      }
      changed[file] = [...lines, ...old.slice(done)].join('\n')
    }
    return changed
  }

  #ofEditedServices(files: Record<string, string>): Record<string, string> {
    const services = this.#editable.map(serviceOf)
    return Object.fromEntries(Object.entries(files).filter(([path]) => services.includes(serviceOf(path))))
  }

  async #ask(engine: SpareEngine, model: Files | undefined, question: object): Promise<Candidate[]> {
    const task = {
      learner: this.#learner,
      starter: this.#starter,
      model: model ? this.#ofEditedServices(selectPython(model)) : null,
      editable: this.#editable,
      ...question,
    }
    return candidatesSchema.parse(await askProgram(engine, this.#program, 'candidates.py', task))
  }
}

const wordsOf = (files: Record<string, string>): Set<string> =>
  new Set(Object.values(files).flatMap((text) => text.replaceAll(/"""[^]*?"""|#.*/g, '').match(/\w+/g) ?? []))
