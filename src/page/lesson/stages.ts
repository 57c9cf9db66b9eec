import type { Lesson } from '../../contract/lesson.ts'
import { listStepChecks } from '../../contract/check-names.ts'
import { listSectionSteps } from '../course/stores/passed-steps.ts'

/** A section of a milestone whose steps have checks. */
export interface Stage {
  title: string
  /** The ids of its steps that have checks. */
  steps: string[]
  /** The titles of those checks, which say what works. */
  achievements: string[]
  /** The section that follows. */
  next: { id: string; title: string } | undefined
}

export function listStages({ prose, steps = [], checks }: Pick<Lesson, 'prose' | 'steps' | 'checks'>): Stage[] {
  const source = Object.values(checks).join('\n')
  const titleOf = (name: string): string[] => {
    const title = new RegExp(`^(?:async )?def ${name}\\([^)]*\\).*:\\s+"""\\s*(.+?)(?:"""|$)`, 'm').exec(source)?.[1]
    return title ? [title] : []
  }
  return prose.flatMap(({ title, html }, i) => {
    const ids = listSectionSteps(html)
    const checked = steps.filter((step) => ids.includes(step.id) && listStepChecks(step).length > 0)
    if (checked.length === 0) return []
    const achievements = [...new Set(checked.flatMap(listStepChecks))].flatMap(titleOf)
    return { title, steps: checked.map(({ id }) => id), achievements, next: prose[i + 1] }
  })
}
