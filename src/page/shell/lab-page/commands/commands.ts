import { isBroker } from '../../../../contract/lab.ts'
import { countEdited } from '../../../workbench/count-edited.ts'
import { canEdit, canShare, isOwnProject, isLive, type LessonStores, type RunState } from '../../../lab/index.ts'
import { PANELS, PANEL_KEYS, PANEL_TITLES, type PanelId } from '../../../shared/stores/contract.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import type { LessonApp } from '../../../lesson/stores/ports.ts'
import { stepToEvent } from '../../../workbench/time/next-event.ts'
import { editorActions } from '../../../editor/actions.ts'
import { sidebarCommands } from '../../../workbench/files/sidebar-commands.ts'
import type { Command, PageActions, WithOwnCommands } from '../../../shared/command.ts'
import { checkCommands, versionCommands } from './check-commands.ts'
import { courseCommands, navigationCommands } from '../../../course/search/course-commands.ts'
import { layoutCommands } from '../../../workbench/commands/layout-commands.ts'
import { applyEditsNow, runAgain } from '../../../workbench/commands/run-commands.ts'
import { adaptCommandsToSitting } from '../../../sittings/sitting-commands.ts'
import { deleteFile, listUndoCommands } from '../../../workbench/commands/undo.ts'
import { PHONE_MEDIA_QUERY } from '../../../shared/phone.ts'
import { NEXT_THEME } from '../../../shared/theme.ts'

export type { Command, PageActions } from '../../../shared/command.ts'

const SPEEDS = [1, 10] as const

/** All commands with their names and keys. The palette, the list of keys and the key handler read this table. */
export function listLessonCommands(
  app: LessonApp,
  stores: LessonStores & WithOwnCommands,
  page: PageActions,
): Command[] {
  const usual = adaptCommandsToSitting(
    [
      ...lab(stores, page),
      ...checkCommands(app, stores, page),
      ...courseCommands(app, stores, page),
      ...time(stores, page),
      ...sidebarCommands(app, stores),
      ...files(stores, page),
      ...versionCommands(stores, page),
      ...view(app, stores, page),
      ...layoutCommands(app, stores),
      ...places(app, stores, page),
    ],
    stores,
    page,
  )
  return stores.adaptCommands?.(usual, page) ?? usual
}

function lab({ run, shared }: LessonStores, page: PageActions): Command[] {
  const { status, start } = run.getState()
  const live = isLive({ status })
  return [
    // Learners press Ctrl+S after an edit. It must not end the run that shows the effect of the edit.
    {
      id: 'apply',
      title: live ? 'Save and apply my edits' : 'Save and start the lab',
      group: 'Lab',
      keys: 'Ctrl+S',
      run: () => void (live ? applyEditsNow(run, page.saved) : start()),
    },
    {
      id: 'run',
      title: live ? 'Run again from the start' : 'Run the lab',
      group: 'Lab',
      keys: 'Alt+R',
      run: () => void runAgain(run.getState, page.tell),
    },
    {
      id: 'stop',
      title: 'Stop the lab',
      group: 'Lab',
      keys: 'Ctrl+.',
      outsideEditor: true,
      enabled: live,
      run: () => void run.getState().stop(),
    },
    {
      id: 'places',
      title: 'Where labs run…',
      group: 'Lab',
      keys: 'Alt+Shift+W',
      enabled: shared === null,
      run: page.openPlaces,
    },
  ]
}

function time(stores: LessonStores, page: PageActions): Command[] {
  const { run, ui } = stores
  const { status, setSpeed } = run.getState()
  const live = isLive({ status })
  return [
    {
      id: 'pause',
      title: status === 'paused' ? 'Continue' : 'Pause',
      group: 'Time',
      keys: 'F8',
      enabled: live,
      run: () => run.getState().togglePause(),
    },
    {
      id: 'step',
      title: 'Step',
      group: 'Time',
      keys: 'F9',
      outsideEditor: true,
      enabled: status === 'paused',
      run: () => run.getState().step(),
    },
    { id: 'previous-event', title: 'Previous event', group: 'Time', keys: 'Alt+,', run: () => stepToEvent(stores, -1) },
    { id: 'next-event', title: 'Next event', group: 'Time', keys: 'Alt+.', run: () => stepToEvent(stores, 1) },
    ...SPEEDS.map((speed, i): Command => ({
      id: `speed-${speed}`,
      title: `Speed: ×${speed}`,
      group: 'Time',
      keys: `Alt+Shift+${i + 1}`,
      run: () => setSpeed({ mode: 'paced', speed }),
    })),
    {
      id: 'speed-max',
      title: 'Speed: as fast as possible',
      group: 'Time',
      keys: 'Alt+Shift+3',
      run: () => setSpeed({ mode: 'max' }),
    },
    { id: 'now', title: 'Back to now', group: 'Time', keys: 'Alt+0', run: () => ui.getState().backToNow() },
    {
      id: 'share',
      title: 'Copy a link to this moment',
      group: 'Time',
      keys: 'Alt+L',
      enabled: canShare(run.getState(), ui.getState()),
      run: page.share,
    },
  ]
}

function files(stores: LessonStores, page: PageActions): Command[] {
  const { lesson, workspace, ui } = stores
  const { active, open, hold, files: all } = workspace.getState()
  const editing = canEdit(hold)
  const isSplit = active !== '' && ui.getState().beside === active
  const beside = (step: 1 | -1) => {
    const state = workspace.getState()
    const at = state.open.indexOf(state.active)
    const next = state.open[(at + step + state.open.length) % state.open.length]
    if (next !== undefined) state.show(next)
  }
  return [
    {
      id: 'new-file',
      title: 'New file…',
      group: 'Files',
      keys: 'Alt+N',
      enabled: editing,
      run: () => page.nameFile('new'),
    },
    {
      id: 'rename-file',
      title: `Rename ${active}…`,
      group: 'Files',
      keys: 'Alt+F2',
      enabled: editing && active !== '',
      run: () => page.nameFile('rename'),
    },
    {
      id: 'duplicate-file',
      title: `Duplicate ${active}…`,
      group: 'Files',
      paletteOnly: true,
      enabled: editing && active !== '',
      run: () => page.nameFile('duplicate'),
    },
    {
      id: 'delete-file',
      title: `Delete ${active}`,
      group: 'Files',
      paletteOnly: true,
      enabled: editing && active !== '',
      run: () => deleteFile(workspace, active, page.tell),
    },
    ...(editing ? listUndoCommands(workspace, page.tell) : []),
    {
      id: 'format-file',
      title: `Format ${active}`,
      group: 'Files',
      keys: 'Alt+Shift+F',
      enabled: editing && active.endsWith('.py'),
      run: () => {
        if (!editorActions.run?.('editor.action.formatDocument'))
          page.tell('The formatter is still loading. Try again in a moment.')
      },
    },
    {
      id: 'close-file',
      title: `Close ${active}`,
      group: 'Files',
      keys: 'Alt+W',
      enabled: active !== '',
      run: () => workspace.getState().close(active),
    },
    {
      id: 'split',
      title: isSplit ? 'Close the second editor' : 'Split the editor',
      group: 'Files',
      keys: 'Ctrl+\\',
      enabled: typeof all[active] === 'string',
      run: () => ui.getState().showBeside(isSplit ? '' : active),
    },
    {
      id: 'next-file',
      title: 'Next file',
      group: 'Files',
      keys: 'Alt+]',
      enabled: open.length > 1,
      run: () => beside(1),
    },
    {
      id: 'previous-file',
      title: 'Previous file',
      group: 'Files',
      keys: 'Alt+[',
      enabled: open.length > 1,
      run: () => beside(-1),
    },
    {
      id: 'reset-file',
      title: `Reset ${active}…`,
      group: 'Files',
      keys: 'Alt+Shift+R',
      enabled: editing && active !== '' && workspace.getState().isChanged(active),
      run: () => page.confirmReset('file'),
    },
    {
      id: 'reset-all',
      title: 'Reset all files…',
      group: 'Files',
      keys: 'Alt+Shift+Z',
      enabled: editing && countEdited(workspace.getState()) > 0,
      run: () => page.confirmReset('all'),
    },
    ...(lesson.hidesSolution
      ? []
      : [
          {
            id: 'solution',
            title: 'Compare with the solution…',
            group: 'Files',
            keys: 'Alt+S',
            enabled: !isOwnProject(stores),
            run: page.openSolution,
          } satisfies Command,
        ]),
    {
      id: 'report',
      title: 'This step is wrong or unclear…',
      group: 'View',
      paletteOnly: true,
      enabled: !isOwnProject(stores),
      run: page.openReport,
    },
    { id: 'download', title: 'Download the project (zip)', group: 'Files', keys: 'Alt+Shift+S', run: page.download },
    ...Object.keys(all)
      .sort()
      .map((path): Command => ({
        id: `open:${path}`,
        title: path,
        group: 'Files',
        paletteOnly: true,
        run: () => {
          workspace.getState().show(path)
          ui.getState().showSheet('code')
        },
      })),
  ]
}

/** Whether the lab or the log of a run has a broker. */
const hasBroker = ({ lab, events }: RunState): boolean =>
  (lab?.services.some(isBroker) ?? false) || events.some(({ kind }) => kind.startsWith('bus.'))
const hasFunction = ({ lab, events }: RunState): boolean =>
  (lab?.services.some((service) => service.function) ?? false) ||
  events.some(({ kind }) => kind === 'function.settings')

/** Why a lab lacks a panel; '' if it has it. */
const MISSING: Partial<Record<PanelId, (run: RunState) => string>> = {
  bus: (run) => (hasBroker(run) ? '' : 'This lab has no message broker, so it has no Bus panel.'),
  cost: (run) => (hasFunction(run) ? '' : 'This lab has no serverless functions, so it has no Cost panel.'),
}

function view(app: AppStores, { run, ui }: LessonStores, page: PageActions): Command[] {
  const settings = app.settings.getState()
  return [
    { id: 'palette', title: 'Command palette', group: 'View', keys: 'Ctrl+K', run: page.openPalette },
    { id: 'keys', title: 'Keyboard shortcuts', group: 'View', keys: '?', plain: true, run: page.openKeys },
    ...PANELS.map((panel): Command => ({
      id: `panel-${panel}`,
      title: PANEL_TITLES[panel],
      group: 'View',
      keys: `Alt+${PANEL_KEYS[panel]}`,
      run: () => {
        const missing = MISSING[panel]?.(run.getState())
        if (missing) page.tell(missing)
        else ui.getState().showPanel(panel)
      },
    })),
    { id: 'pane', title: 'Next pane', group: 'View', keys: 'F6', run: page.nextPane },
    {
      id: 'theme',
      title: `Theme: ${NEXT_THEME[settings.theme]}`,
      group: 'View',
      keys: 'Alt+T',
      run: () => settings.setTheme(NEXT_THEME[settings.theme]),
    },
    {
      id: 'wrap',
      title: settings.wraps ? 'Do not wrap long lines of code' : 'Wrap long lines of code',
      group: 'View',
      keys: 'Alt+Z',
      run: () =>
        matchMedia(PHONE_MEDIA_QUERY).matches
          ? page.tell('On a narrow screen, long lines always wrap.')
          : settings.setWraps(!settings.wraps),
    },
  ]
}

function places(app: AppStores, { lesson, folder }: LessonStores, page: PageActions): Command[] {
  return [
    { id: 'index', title: 'All lessons', group: 'Go to', keys: 'Alt+I', run: () => page.goTo('/') },
    {
      id: 'folder',
      title: folder === null ? 'Open a folder of your own…' : 'Another folder…',
      group: 'Go to',
      keys: 'Alt+O',
      run: () => page.goTo(folder === null ? '/folder' : '/folder/choose'),
    },
    {
      id: 'copy-to-playground',
      title: 'Open a copy in the playground',
      group: 'Go to',
      paletteOnly: true,
      run: page.openCopy,
    },
    ...navigationCommands(app, page.goTo, lesson.id),
  ]
}
