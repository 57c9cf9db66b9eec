import type { Token } from 'markdown-it'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Condition, LessonStep } from '../../contract/lesson-steps.ts'
import type { SavedRequest } from '../../contract/lesson.ts'
import { LAYOUTS } from '../../contract/workbench.ts'
import { readCondition, WrongCondition, type ConditionTargets } from './step-conditions.ts'
import { CODING_ATTRIBUTE, LAYOUT_ATTRIBUTE, STEP_ATTRIBUTE, readContainerTitle } from './markdown-containers.ts'
import { getDirectives, type Directive } from './directives.ts'
import { createIdMaker } from './slug.ts'

export interface StepOptions {
  file: string
  /** The line of the file on which the body begins. */
  line: number
  conditions: ConditionTargets
  problems: SourceProblem[]
}

/** Finds the exercises that have a condition, and gives each an id. Also reads the layout of each exercise. */
export function readSteps(tokens: Token[], options: StepOptions): LessonStep[] {
  const steps: LessonStep[] = []
  const idFor = createIdMaker('step')
  for (const [at, token] of tokens.entries()) {
    const directives = token.type === 'container_exercise_open' ? getDirectives(token) : []
    for (const directive of directives) if (directive.name === 'layout') readLayout(token, directive, options)
    const lines = directives.filter(({ name }) => name === 'when')
    if (lines.length === 0) continue
    const title = readContainerTitle(token, 'exercise')
    // Ticks are stored under the id, so a retitled exercise keeps that of its first title.
    const ids = idFor(directives.find((directive) => directive.name === 'was')?.value ?? title)
    token.attrSet(STEP_ATTRIBUTE, ids.id)
    const when = lines.flatMap((line) => readConditionDirective(line, options) ?? [])
    if (when.some((condition) => condition.on === 'check' && condition.name !== null))
      token.attrSet(CODING_ATTRIBUTE, '')
    steps.push({ ...ids, title, when, ...(hasDirections(tokens, at) && { hasDirections: true }) })
  }
  return steps
}

/** `exercise`: the index of the token that opens it. */
const hasDirections = (tokens: Token[], exercise: number): boolean =>
  tokens.slice(exercise).find(({ type }) => type === 'container_directions_open' || type === 'container_exercise_close')
    ?.nesting === 1

function readLayout(token: Token, { value, line }: Directive, { file, line: first, problems }: StepOptions): void {
  const layout = LAYOUTS.find((name) => name === value.toLowerCase())
  if (layout !== undefined) return token.attrSet(LAYOUT_ATTRIBUTE, layout)
  problems.push({
    file,
    line: first + line,
    key: 'layout',
    message: `there is no layout ${value}`,
    help: 'Write `layout: write` to show the code and the lab, or `layout: watch` to show only the lab.',
  })
}

/** Returns null if the condition is invalid, and adds the reason to the problems. */
export function readConditionDirective(
  { value, line }: Directive,
  { file, line: first, conditions, problems }: StepOptions,
  about?: SavedRequest,
): Condition | null {
  try {
    return readCondition(value, conditions, about)
  } catch (error) {
    if (!(error instanceof WrongCondition)) throw error
    // Without a lab, no service is known. That is already reported.
    if (conditions.services.length > 0)
      problems.push({ file, line: first + line, key: 'when', message: error.message, help: error.help })
    return null
  }
}
