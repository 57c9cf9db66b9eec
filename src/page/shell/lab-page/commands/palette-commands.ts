import { clockText } from '../../../../views/reducers/index.ts'
import { enterNow } from '../../../workbench/ensure-lab.ts'
import { BOUNDARIES, CODE_SHARE } from '../../../workbench/layout.ts'
import { releaseLayout } from '../../../workbench/layout-mode.ts'
import { findCurrentFailure, findNextHelp } from '../../../lesson/help/stores/help-steps.ts'
import { isLive, isOwnProject, type LessonStores } from '../../../lab/index.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import { NOT_LOADED } from '../../../design/index.ts'
import type { Command, PageActions } from '../../../shared/command.ts'

/** [U18] The commands that have neither a key nor a button, and so load with the palette. */
export const listPaletteCommands = (app: AppStores, stores: LessonStores, page: PageActions): Command[] =>
  [...help(app, stores, page), ...lab(app, stores), ...abandonedRuns(stores), ...view(app, stores)].map((command) => ({
    ...command,
    paletteOnly: true,
  }))

/** [U80] The next step of help, while a failure has one. */
function help(app: AppStores, stores: LessonStores, page: PageActions): Command[] {
  const { lesson } = stores
  const [checks, ui] = [stores.checks.getState(), stores.ui.getState()]
  const failure = checks.status === 'running' ? undefined : findCurrentFailure(lesson, checks, ui.chosenCheck)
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
  return [{ id: 'next-help', title: `Next help: show the ${next}${cost}`, group: 'Lab', run }]
}

function lab({ settings }: AppStores, stores: LessonStores): Command[] {
  const { checksAhead, setChecksAhead } = settings.getState()
  const ahead: Command = {
    id: 'checks-ahead',
    title: checksAhead ? 'Do not run checks in the background' : 'Run checks in the background',
    group: 'Lab',
    run: () => setChecksAhead(!checksAhead),
  }
  const runTests = () => {
    stores.ui.getState().showPanel('terminal')
    enterNow(stores, 'pytest')
  }
  const pytest: Command = { id: 'pytest', title: 'Run my tests with pytest', group: 'Lab', run: runTests }
  return stores.lesson.sitting || stores.kind === 'incident' ? [pytest] : [ahead, pytest]
}

function abandonedRuns({ run, ui }: LessonStores): Command[] {
  const enabled = isLive(run.getState())
  return run
    .getState()
    .left.toReversed()
    .flatMap((other, i): Command[] => {
      const name = `the run that you left when you rewound to ${clockText(other.leftFor)}`
      const restore = () => run.getState().goTo({ log: other.events, t: other.now })
      return [
        { id: `left-${i}`, title: `View ${name}`, group: 'Time', enabled, run: () => ui.getState().showLeft(other) },
        { id: `back-${i}`, title: `Bring back ${name}`, group: 'Time', enabled, run: restore },
      ]
    })
}

function view(app: AppStores, stores: LessonStores): Command[] {
  const settings = app.settings.getState()
  const { showMetrics } = stores.ui.getState()
  const { 'code-above': kept, ...others } = settings.layout[BOUNDARIES] ?? {}
  return [
    {
      id: 'dashboards',
      title: 'Grafana dashboards',
      group: 'View',
      enabled: stores.run.getState().lab?.services.some(({ grafana }) => grafana) ?? false,
      run: () => showMetrics('dashboards'),
    },
    {
      id: 'explore',
      title: 'Explore metrics with PromQL (Prometheus)',
      group: 'View',
      run: () => showMetrics('explore'),
    },
    {
      id: 'release-layout',
      title: 'Let each step choose the layout again',
      group: 'View',
      enabled: stores.lesson.id in settings.layouts,
      run: () => releaseLayout(app, stores),
    },
    {
      id: 'keep-lab',
      title: kept === undefined ? 'Keep the lab open while I write' : 'Let the lab shrink while I write',
      group: 'View',
      run: () => settings.setLayout(BOUNDARIES, kept === undefined ? { ...others, 'code-above': CODE_SHARE } : others),
    },
  ]
}
