import { hasPassed } from '../../../lab/stores/checks.ts'
import { passedEarlier } from '../../../lesson/stores/passed-earlier.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import type { LessonStores } from '../../../lab/index.ts'
import { findDueDefence } from '../../../course/due-defence.ts'
import { findNextDestination } from '../../../course/next-lesson.ts'
import { getPathName } from '../../../course/path-name.ts'
import { findLessonPosition } from '../../../course/lesson-position.ts'
import { enterNow } from '../../../workbench/ensure-lab.ts'
import type { Command, PageActions } from '../../../shared/command.ts'
import type { VersionedStores } from '../../../workbench/versions/stores/versions.ts'

/** Runs the checks. Once every check has passed, the same key leads on. */
export function checkCommands(
  app: AppStores,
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
  const { checksAhead, setChecksAhead } = app.settings.getState()
  const ahead: Command = {
    id: 'checks-ahead',
    title: checksAhead ? 'Do not run checks in the background' : 'Run checks in the background',
    group: 'Lab',
    paletteOnly: true,
    run: () => setChecksAhead(!checksAhead),
  }
  if (!isPassed) return [{ ...command, keys: 'Ctrl+Enter' }, ahead]
  const { byLesson } = app.progress.getState()
  const next =
    findDueDefence(lesson, byLesson[lesson.id]) ??
    findNextDestination(app.cards, lesson.id, byLesson, getPathName(app.cards, app.settings.getState()))
  const { button: title, run } = ui.getState().lastStep ?? {
    button: `Go on: ${next.title}`,
    run: () => page.goTo(next.path),
  }
  return [{ ...command, paletteOnly: true }, { id: 'go-on', title, group: 'Lab', keys: 'Ctrl+Enter', run }, ahead]
}

/** The learner's own tests, and the versions that Check has kept. */
export function testCommands(stores: VersionedStores, page: PageActions): Command[] {
  const pytest: Command = {
    id: 'pytest',
    title: 'Run my tests with pytest',
    group: 'Lab',
    paletteOnly: true,
    run() {
      stores.ui.getState().showPanel('terminal')
      enterNow(stores, 'pytest')
    },
  }
  if (stores.versions === undefined || stores.lesson.sitting) return [pytest]
  return [
    pytest,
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
