import type { RunStore } from '../../../lab/stores/run/state.ts'
import type { SettingsStore } from '../../../shared/stores/settings.ts'
import type { WorkspaceStore } from '../../../lab/stores/workspace.ts'
import type { TerminalPorts } from './lab-access.ts'
import type { TestedLesson } from './pytest.ts'
import type { TerminalStore } from '../../../lab/stores/terminal-state.ts'

/** Loads the code of a lesson's terminal when it is first opened. If that fails, the next call tries again. */
export function lazyTerminal(
  run: RunStore,
  workspace: WorkspaceStore,
  settings: SettingsStore,
  ports: TerminalPorts,
  lesson: TestedLesson,
): () => Promise<TerminalStore> {
  let opening: Promise<TerminalStore> | null = null
  return () =>
    (opening ??= import('./terminal.ts').then(
      ({ createTerminal }) => createTerminal(run, workspace, settings, ports, lesson),
      (error: unknown) => {
        opening = null
        throw error
      },
    ))
}
