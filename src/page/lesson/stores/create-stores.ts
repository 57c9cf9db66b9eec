import { isDeployed, type LessonStores } from '../../lab/stores/lesson-stores.ts'
import type { OwnRun } from '../../lab/stores/own-run.ts'
import { NO_AUTOSAVE } from '../../lab/stores/saving/autosave.ts'
import { lazyTerminal } from '../../panels/terminal/stores/lazy-terminal.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import type { LessonPorts } from './ports.ts'

type Given = Pick<LessonStores, 'kind' | 'lesson' | 'workspace' | 'share'> & Partial<LessonStores>
type Lab = Pick<OwnRun<unknown>, 'run' | 'checks' | 'ui' | 'experiments' | 'dispose'> & { ports: LessonPorts }

/** Makes the stores of a lab of any kind. `own` adds to the usual ones, or replaces them. */
export function createLessonStores<Own extends Given>(lab: Lab, settings: SettingsStore, own: Own): LessonStores & Own {
  const { kind, lesson, workspace, autosave = NO_AUTOSAVE } = own
  const { run, checks, ui, experiments, ports } = lab
  return {
    autosave,
    run: run.store,
    checks: checks.store,
    ui,
    experiments,
    shared: null,
    folder: null,
    terminal: lazyTerminal(run.store, workspace, settings, ports, isDeployed(kind) ? null : lesson),
    project: () => ports.projectOf(lesson, { ...workspace.getState().files }),
    ...own,
    async dispose() {
      lab.dispose()
      await autosave.dispose()
    },
  }
}
