import type { Lesson } from '../../contract/lesson.ts'
import type { Layout } from '../../contract/workbench.ts'
import { useLesson, useUi, type LessonStores } from '../lab/index.ts'
import { useSettings } from '../shared/hooks.tsx'
import type { AppStores } from '../shared/stores/app-stores.ts'

type App = Pick<AppStores, 'settings'>

/** An incident begins with a look at the platform. */
const openingLayout = ({ layout, sitting }: Lesson): Layout => layout ?? (sitting === undefined ? 'write' : 'watch')

/** [U25] The layout in view. A lesson opens in the one that the learner chose for it, or else in its own. */
export function useLayout(): Layout {
  const lesson = useLesson()
  const chosen = useSettings((settings) => settings.layouts[lesson.id])
  return useUi((ui) => ui.layout) ?? chosen ?? openingLayout(lesson)
}

/** Shows a layout and keeps it for this lesson. */
export function chooseLayout(layout: Layout, { settings }: App, { lesson, ui }: LessonStores): void {
  settings.getState().chooseLayout(lesson.id, layout)
  ui.getState().setLayout(layout)
  ui.getState().enlarge(null)
  ui.getState().raiseLab(false)
}

export const getLayout = ({ settings }: App, { lesson, ui }: LessonStores): Layout =>
  ui.getState().layout ?? settings.getState().layouts[lesson.id] ?? openingLayout(lesson)

/** Changes from Write to Watch, or back. */
export function switchLayout(app: App, stores: LessonStores): void {
  chooseLayout(getLayout(app, stores) === 'write' ? 'watch' : 'write', app, stores)
}

/** Lets the lesson's steps choose the layout again. The one in view stays until then. */
export function releaseLayout({ settings }: App, { lesson, ui }: LessonStores): void {
  const chosen = settings.getState().layouts[lesson.id]
  if (chosen === undefined) return
  ui.getState().setLayout(ui.getState().layout ?? chosen)
  settings.getState().chooseLayout(lesson.id, null)
}

/** Shows the layout for the step that contains a link, unless the learner has chosen one. Other links change nothing. */
export function followStep(link: Element, { settings }: App, { lesson, ui }: LessonStores): void {
  const step = link.closest<HTMLElement>('.callout-exercise')
  if (step !== null) ui.getState().setLayout(settings.getState().layouts[lesson.id] ?? layoutOfStep(step, lesson))
}

/** Unless a step names its layout, it is about writing if it links to a file, or waits for an edit or a check. */
export function layoutOfStep(step: HTMLElement, lesson: Lesson): Layout {
  const { layout, step: id } = step.dataset
  if (layout !== undefined) return layout as Layout
  const conditions = lesson.steps?.find((other) => other.id === id)?.when ?? []
  const isWriting =
    step.querySelector('a[data-file]') !== null || conditions.some(({ on }) => on === 'file' || on === 'check')
  return isWriting ? 'write' : openingLayout(lesson)
}
