import { hasPassed } from '../../../lab/stores/checks.ts'
import { passedEarlier } from '../../../lab/stores/passed-earlier.ts'
import type { LessonApp } from '../../../lesson/stores/ports.ts'
import type { LessonStores } from '../../../lab/index.ts'
import { findNextDestination } from '../../../course/next-lesson.ts'
import { getPathName } from '../../../course/path-name.ts'
import { findLessonPosition } from '../../../course/lesson-position.ts'
import type { Command, PageActions } from '../../../shared/command.ts'
import type { VersionedStores } from '../../../workbench/versions/stores/versions.ts'

/** Runs the checks. Once every check has passed, the same key leads on. */
export function checkCommands(
  app: LessonApp,
  { lesson, checks, ui, workspace, shared }: LessonStores,
  page: PageActions,
): Command[] {
  const isPassed =
    findLessonPosition(app.cards, lesson.id) !== null &&
    (checks.getState().status === 'idle' || checks.getState().step
      ? shared === null && passedEarlier(app.progress.getState().byLesson[lesson.id], workspace.getState())
      : hasPassed(checks.getState()))
  const check = () => {
    ui.getState().showPanel('checks')
    void checks.getState().run()
  }
  const command: Command = {
    id: 'check',
    title: 'Check my work',
    group: 'Lab',
    enabled: checks.getState().status !== 'running',
    run: check,
  }
  if (!isPassed) return [{ ...command, keys: 'Ctrl+Enter' }]
  const { byLesson } = app.progress.getState()
  const next =
    app.followUp(lesson, byLesson[lesson.id]).due ??
    findNextDestination(app.cards, lesson.id, byLesson, getPathName(app.cards, app.settings.getState()))
  const { button: title, run } = ui.getState().lastStep ?? {
    button: `Go on: ${next.title}`,
    run: () => page.goTo(next.path),
  }
  return [
    { ...command, paletteOnly: true },
    { id: 'go-on', title, group: 'Lab', keys: 'Ctrl+Enter', run },
  ]
}

/** The versions that Check has kept. */
export function versionCommands(stores: VersionedStores, page: PageActions): Command[] {
  if (stores.versions === undefined || stores.lesson.sitting) return []
  return [
    {
      id: 'versions',
      title: 'Compare with an earlier version…',
      group: 'Files',
      paletteOnly: true,
      run: page.openVersions,
    },
    {
      id: 'last-passing',
      title: 'Back to my last passing version',
      group: 'Files',
      paletteOnly: true,
      run: page.restoreLastPassing,
    },
  ]
}
