import { findCurrentFailure, findNextHelp, getChosenCheck } from '../../../lesson/help/stores/help-steps.ts'
import { isOwnProject, type LessonStores } from '../../../lab/index.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import { NOT_LOADED } from '../../../design/index.ts'
import type { Command, PageActions } from '../../../shared/command.ts'

/** [U80] The next step of help, while a failure has one. */
export function helpCommands(app: AppStores, stores: LessonStores, page: PageActions): Command[] {
  const { lesson } = stores
  const [checks, ui] = [stores.checks.getState(), stores.ui.getState()]
  const failure = checks.status === 'running' ? undefined : findCurrentFailure(lesson, checks, getChosenCheck(ui))
  const next = failure && findNextHelp(lesson, failure, checks.locating, ui.help[failure.id])
  if (!next) return []
  const cost = next === 'change' && !isOwnProject(stores) ? ' (counts as using the solution)' : ''
  const run = () => {
    ui.showPanel('checks')
    import('../../../lesson/help/show-help.ts').then(
      ({ showHelp }) => showHelp(app, stores, failure.id, next),
      () => page.tell(NOT_LOADED),
    )
  }
  return [{ id: 'next-help', title: `Next help: show the ${next}${cost}`, group: 'Lab', paletteOnly: true, run }]
}
