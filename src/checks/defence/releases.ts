import * as z from 'zod/mini'
import type { Files } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { SpareEngine } from '../../contract/runtime.ts'
import { patchSchema, selectPython } from '../locate/python-program.ts'
import { causeSchema, markedSchema, mistakeSchema, openMutator, type AskMutator } from './mutator.ts'

const latentSchema = z.extend(mistakeSchema, causeSchema.shape)
const listSchema = z.object({ mistakes: z.array(latentSchema), marked: markedSchema })

const teamChangeSchema = z.object({
  title: z.string(),
  file: z.string(),
  definition: z.string(),
  patches: z.array(patchSchema),
})
const releaseSchema = z.object({
  /** Each is in a definition of its own, so any of them can be left out. */
  changes: z.array(teamChangeSchema),
  /** The index of the change that has the mistake among its harmless edits. */
  guilty: z.int(),
  /** The line of the mistake, once all changes are applied. */
  line: z.int(),
  /** The guilty change without its mistake. */
  repair: teamChangeSchema,
})

export type LatentMistake = z.infer<typeof latentSchema>
export type Release = z.infer<typeof releaseSchema>
type Patched = { patches: readonly z.infer<typeof patchSchema>[] }

const CHANGES = 6

/** Finds the latent mistakes that can be made in a project, and hides one among harmless changes. */
export class Releases {
  readonly #ask: AskMutator

  /** `program`: the files of python/defence, with those that it imports. */
  constructor(engine: Pick<SpareEngine, 'exec'>, program: Files, files: Files) {
    this.#ask = openMutator(engine, program, files)
  }

  /** [DF7] Returns them in the order in which to try them: every cause has its turn before any has another. */
  async listMistakes(
    { start }: Pick<Lesson, 'start'>,
    seed: string,
  ): Promise<{ mistakes: LatentMistake[]; marked: Files }> {
    return listSchema.parse(await this.#ask('latent', { seed, given: selectPython(start) }))
  }

  /** [DF8] The release has fewer than `size` changes if the project has too few definitions. */
  async build(
    { start }: Pick<Lesson, 'start'>,
    { id }: Pick<LatentMistake, 'id'>,
    seed: string,
    size = CHANGES,
  ): Promise<Release> {
    return releaseSchema.parse(await this.#ask('release', { seed, given: selectPython(start), guilty: id, size }))
  }
}

/** [DF8] Returns all the files, with these changes or mistakes. Their order makes no difference. */
export function applyChanges(files: Files, changes: readonly Patched[]): Files {
  const sources = selectPython(files)
  const byFile = Map.groupBy(
    changes.flatMap(({ patches }) => patches),
    ({ file }) => file,
  )
  const patched = [...byFile].map(([file, patches]) => {
    const lines = sources[file]!.split('\n')
    patches.sort((a, b) => b.start - a.start || b.end - a.end || (a.lines.join() < b.lines.join() ? 1 : -1))
    for (const { start, end, lines: added } of patches) lines.splice(start, end - start, ...added)
    return [file, lines.join('\n')]
  })
  return { ...files, ...Object.fromEntries(patched) }
}
