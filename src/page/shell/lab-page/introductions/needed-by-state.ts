import { isLive, type LessonStores } from '../../../lab/index.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import { isLargeProject } from '../../../workbench/files/sidebar-view.ts'
import type { Control } from '../../../workbench/introduced-controls.ts'
import { getLayout } from '../../../workbench/layout-mode.ts'
import { waitsForAllChecks } from './needed-by-text.ts'

/** [U84] Returns the controls that the learner needs for what they have done, whether by a link, a key or the palette. */
export function listControlsInUse(app: Pick<AppStores, 'settings' | 'progress'>, stores: LessonStores): Control[] {
  const { lesson } = stores
  const [ui, run, checks] = [stores.ui.getState(), stores.run.getState(), stores.checks.getState()]
  const workspace = stores.workspace.getState()
  const isWatching = getLayout(app, stores) === 'watch'
  const isCheckedWhole = checks.status !== 'idle' && !checks.step
  // Without such a step, nothing in the text need mention Check.
  const hasFinalStep = lesson.steps?.some(waitsForAllChecks)
  const isFurtherOn = Object.keys(app.progress.getState().byLesson).some((id) => id !== lesson.id)
  const needs: [Control | 'requests', boolean][] = [
    ['lab', run.status === 'starting' || isLive(run) || ui.sheet === 'panels' || ui.isLabRaised || isWatching],
    [ui.panel, true],
    ['time', run.status === 'paused' || ui.cursor !== null || ui.source.kind !== 'run'],
    ['check', isCheckedWhole || (!hasFinalStep && workspace.isEdited())],
    ['files', isFurtherOn || isLargeProject(stores) || ui.isCodeCovered || workspace.open.length > lesson.open.length],
    ['solution', isCheckedWhole && checks.status === 'done'],
    ['layout', isWatching || ui.enlarged !== null || (isLive(run) && (run.lab?.services.length ?? 0) > 1)],
    ['navigation', isFurtherOn],
  ]
  return needs.flatMap(([control, isNeeded]) => (isNeeded && control !== 'requests' ? control : []))
}
