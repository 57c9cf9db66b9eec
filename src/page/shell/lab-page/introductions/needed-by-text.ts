import type { LessonStep } from '../../../../contract/lesson-steps.ts'
import type { Lesson } from '../../../../contract/lesson.ts'
import { PANEL_TITLES, PANELS } from '../../../../contract/panels.ts'
import type { Control } from '../../../workbench/introduced-controls.ts'

/** The labels by which a text refers to controls, in bold or italics. */
const LABELS = new Map<string, Control | 'requests'>([
  ...PANELS.map((panel) => [PANEL_TITLES[panel], panel] as const),
  ['Check', 'check'],
  ['Solution', 'solution'],
  ['Write', 'layout'],
  ['Watch', 'layout'],
])

export const waitsForAllChecks = ({ when }: LessonStep): boolean =>
  when.some((condition) => condition.on === 'check' && condition.name === null)

/** [U84] Returns the elements of a lesson's text that need a control: by linking to it, or by naming it. */
export function findNeeds(text: Element, lesson: Pick<Lesson, 'steps' | 'open'>): Map<Element, Control> {
  const needs = new Map<Element, Control>()
  for (const element of text.querySelectorAll<HTMLElement>('section :is(a, strong, em, p, li, [data-step])')) {
    const control = controlFor(element, lesson)
    if (control !== undefined && control !== 'requests') needs.set(element, control)
  }
  return needs
}

function controlFor(element: HTMLElement, { steps, open }: Pick<Lesson, 'steps' | 'open'>) {
  const { panel, view, fault, kubectl, file, step } = element.dataset
  if (view !== undefined) return 'metrics'
  if (panel !== undefined) return PANELS.find((id) => id === panel)
  if (fault !== undefined) return 'time'
  if (kubectl !== undefined) return 'terminal'
  if (file !== undefined) return open.includes(file) ? undefined : 'files'
  if (step !== undefined) return steps?.some((one) => one.id === step && waitsForAllChecks(one)) ? 'check' : undefined
  if (element.matches('strong, em')) return LABELS.get(element.textContent.trim())
  return /time\s+bar/i.test(element.textContent) ? 'time' : undefined
}
