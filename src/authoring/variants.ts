import type { Files } from '../contract/files.ts'
import type { Lab } from '../contract/lab.ts'
import type { Lesson, LoadedLesson } from '../contract/lesson.ts'
import type { Cue } from '../contract/lesson-script.ts'
import { buildStarterFiles } from '../contract/milestones.ts'
import { readLab } from '../lab/read-lab.ts'
import { overlay } from '../course/lesson/overlay.ts'
import { UsageError } from '../contract/usage-error.ts'
import type { LessonFiles } from './lesson-host.ts'
import { checksOfSteps, codingSteps, type CodingStep } from '../course/diff/coding-steps.ts'
import { stepDiffPath } from '../course/lesson/step-diffs.ts'

/** One version of a lesson's files, and the expected results of its checks. */
export interface Variant {
  kind: 'starter' | 'step' | 'solution' | 'mutant'
  /** starter, solution, or the name of the step or the mutant */
  name: string
  files: Files
  lab: Lab
  /** For a mutant: the checks that must fail, and the text that one of their hints must contain. */
  fails: string[]
  hint: string
  /** Only some of the lesson's checks run. The starter may pass them, and a mutant can fail only those. */
  partly: boolean
  /** [D40] Set for a step. */
  step?: StepProof
  /** The file that defines the expected results: lesson.md, a step's diff, or the mutant's mutant.yaml. */
  source: string
}

/** What the checks must say about the files that a step's solution leaves. */
interface StepProof {
  /** The checks that must pass, or null for all. */
  passes: string[] | null
  /** Where lesson.md asks for each check, as in `lesson.md:12`. */
  askedAt: Record<string, string>
  /** The next step that asks for code. One of its checks must still fail. */
  next?: { title: string; checks: string[] }
}

interface VariantChoice {
  steps?: boolean
  mutant?: string
  solution?: boolean
}

/** Returns the starter, the steps, the solution and each mutant of a lesson; or only the requested ones. */
export function listLessonVariants(
  { pathOf }: LessonFiles,
  { lesson, mutants, script = [] }: LoadedLesson,
  choice: VariantChoice,
): Variant[] {
  const { mutant } = choice
  const known = mutants.map((m) => m.name)
  if (mutant !== undefined && !known.includes(mutant)) {
    throw new UsageError(`${lesson.id} has no mutant "${mutant}". Its mutants are: ${known.join(', ') || 'none'}`)
  }
  const solution = { 'solution/': lesson.solution }
  const all: Plan[] = [
    { kind: 'starter', name: 'starter', layers: {}, fails: [], hint: '' },
    ...stepPlans(lesson, locateChecks(lesson, script, pathOf('lesson.md'))),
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
    .filter((plan) => mutant === undefined || (plan.kind === 'mutant' && plan.name === mutant))
    .filter((plan) => !choice.solution || plan.kind === 'solution')
    .filter((plan) => !choice.steps || plan.kind === 'step')
    .map((plan) => variantOf(pathOf, plan.kind === 'step' ? {} : buildStarterFiles(lesson), plan))
}

/** The first step that waits for a check counts. */
function locateChecks({ steps = [] }: Lesson, script: readonly Cue[], file: string): StepProof['askedAt'] {
  const lines = script.flatMap((cue) => (cue.is === 'end of step' ? [cue.lines] : []))
  const places = steps.flatMap(({ when }, step) =>
    when.flatMap((one, i) => (one.on === 'check' && one.name ? [[one.name, `${file}:${lines[step]?.[i] ?? 1}`]] : [])),
  )
  return Object.fromEntries(places.toReversed())
}

function stepPlans(lesson: Lesson, askedAt: StepProof['askedAt']): Plan[] {
  const steps = codingSteps(lesson)
  // If such a step has nothing left to change, it is done before the learner reads it.
  const isOnlyCode = ({ id, checks }: CodingStep): boolean =>
    checks !== null && lesson.steps!.find((step) => step.id === id)!.when.every(({ on }) => on === 'check')
  return steps.flatMap(({ id, after, hasDiff }, i) => {
    if (!hasDiff) return []
    const later = steps.slice(i + 1)
    const next = later.find(({ before, after: changed }) => before !== changed) ?? later.slice(0, 1).find(isOnlyCode)
    const passes = checksOfSteps(next ? steps.slice(0, steps.indexOf(next)) : steps)
    const step = {
      passes,
      askedAt,
      ...(next?.checks?.length ? { next: { title: next.title, checks: next.checks } } : {}),
    }
    return [{ kind: 'step', name: id, layers: { [`${stepDiffPath(id)}: `]: after }, fails: [], hint: '', step }]
  })
}

/** `layers`: the files to lay over the start, in order, by the folder of the lesson that contains them. */
interface Plan extends Pick<Variant, 'kind' | 'name' | 'fails' | 'hint' | 'step'> {
  layers: Record<string, Files>
}

function variantOf(pathOf: LessonFiles['pathOf'], start: Files, { layers, ...plan }: Plan): Variant {
  const files = overlay(start, ...Object.values(layers))
  const { lab, problems } = readLab(files)
  if (!lab) {
    const folderOf = (file: string): string =>
      Object.keys(layers).findLast((folder) => file in layers[folder]!) ?? 'start/'
    const placed = problems.map((p) => ({ ...p, file: pathOf(folderOf(p.file) + p.file) }))
    throw new UsageError(`the ${formatVariantLabel(plan)} has no lab that can run:`, placed)
  }
  return {
    ...plan,
    files,
    lab,
    partly: false,
    source: pathOf(sourceOf(plan)),
  }
}

const sourceOf = ({ kind, name }: Omit<Plan, 'layers'>): string =>
  kind === 'mutant' ? `mutants/${name}/mutant.yaml` : kind === 'step' ? stepDiffPath(name) : 'lesson.md'

export const formatVariantLabel = ({
  kind,
  name,
}: {
  kind: Variant['kind'] | 'review' | 'text'
  name: string
}): string => (kind === 'starter' || kind === 'solution' ? name : `${kind} ${name}`)
