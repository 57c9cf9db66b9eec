import type { Files } from '../contract/files.ts'
import type { Lab } from '../contract/lab.ts'
import type { LoadedLesson } from '../contract/lesson.ts'
import { starterOf } from '../contract/milestones.ts'
import { readLab } from '../lab/read-lab.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { UsageError } from '../contract/usage-error.ts'
import type { LessonFiles } from './lesson-host.ts'

/** One version of a lesson's files, and the expected results of its checks. */
export interface Variant {
  kind: 'starter' | 'solution' | 'mutant'
  /** starter, solution, or the mutant's name */
  name: string
  files: Files
  lab: Lab
  /** For a mutant: the checks that must fail, and the text that one of their hints must contain. */
  fails: string[]
  hint: string
  /** Only some of the lesson's checks run. The starter may pass them, and a mutant can fail only those. */
  partly: boolean
  /** The file that defines the expected results: lesson.md, or the mutant's mutant.yaml. */
  source: string
}

interface VariantChoice {
  mutant?: string
  solution?: boolean
}

/** Returns the starter, the solution and each mutant of a lesson; or only the requested one. */
export function variantsOf(
  { pathOf }: LessonFiles,
  { lesson, mutants }: LoadedLesson,
  choice: VariantChoice,
): Variant[] {
  const { mutant } = choice
  const known = mutants.map((m) => m.name)
  if (mutant !== undefined && !known.includes(mutant)) {
    throw new UsageError(`${lesson.id} has no mutant "${mutant}". It has: ${known.join(', ') || 'none'}`)
  }
  const solution = { 'solution/': lesson.solution }
  const all: Plan[] = [
    { kind: 'starter', name: 'starter', layers: {}, fails: [], hint: '' },
    { kind: 'solution', name: 'solution', layers: solution, fails: [], hint: '' },
    ...mutants.map(({ name, overlay: own, fails, hint }) => ({
      kind: 'mutant' as const,
      name,
      layers: { ...solution, [`mutants/${name}/`]: own },
      fails,
      hint,
    })),
  ]
  return all
    .filter((plan) => mutant === undefined || plan.name === mutant)
    .filter((plan) => !choice.solution || plan.kind === 'solution')
    .map((plan) => variantOf(pathOf, starterOf(lesson), plan))
}

/** `layers`: the files to lay over the start, in order, by the folder of the lesson that contains them. */
interface Plan extends Pick<Variant, 'kind' | 'name' | 'fails' | 'hint'> {
  layers: Record<string, Files>
}

function variantOf(pathOf: LessonFiles['pathOf'], start: Files, { layers, ...plan }: Plan): Variant {
  const files = overlay(start, ...Object.values(layers))
  const { lab, problems } = readLab(files)
  if (!lab) {
    const folderOf = (file: string): string =>
      Object.keys(layers).findLast((folder) => file in layers[folder]!) ?? 'start/'
    const placed = problems.map((p) => ({ ...p, file: pathOf(folderOf(p.file) + p.file) }))
    throw new UsageError(`the ${plan.kind === 'mutant' ? 'mutant ' : ''}${plan.name} has no lab that can run:`, placed)
  }
  return {
    ...plan,
    files,
    lab,
    partly: false,
    source: pathOf(plan.kind === 'mutant' ? `mutants/${plan.name}/mutant.yaml` : 'lesson.md'),
  }
}
