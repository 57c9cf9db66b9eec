import type { Preparation } from '../../../contract/runtime.ts'
import { createChecks, type ChecksControl, type ChecksInputs } from './checks.ts'
import type { ExperimentsStore } from './experiments.ts'
import { computeFileEdits } from '../../shared/stores/files.ts'
import { followRuns, onChange } from './follow-runs.ts'
import { isStarting, type RunStore } from './run/state.ts'
import { pastMoment } from './run/time-travel.ts'
import type { LessonStores } from './lesson-stores.ts'
import type { TrialRunner } from './trial-run.ts'
import { resolveRuntimeChoice } from './runtime-choice.ts'
import { createRun, type RunControl } from './run/index.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import { createUi, type UiStore } from './ui.ts'
import type { Loss, WorkspaceStore } from './workspace.ts'
import { collectBreakpoints, followBreakpoints } from './breakpoints.ts'
import type { LabPorts } from './ports.ts'

export interface OwnRun<Ports> extends Pick<LessonStores, 'experiments'> {
  inputs: ChecksInputs
  /** They lead to the place where the learner has chosen to run labs. */
  ports: Ports
  closed: AbortSignal
  run: RunControl
  checks: ChecksControl
  ui: UiStore
  tryOut: TrialRunner
  /** Whether the device can spare the time for work that nobody has asked for. */
  mayRunAhead(): boolean
  dispose(): void
}

/**
 * Creates the run, the checks and the view for files that the learner edits. The learner chooses where they run. Edits
 * reach both the run and the checks.
 */
export function openOwnRun<Ports extends LabPorts>(
  workspace: WorkspaceStore,
  inputs: ChecksInputs,
  settings: SettingsStore,
  ports: Ports,
): OwnRun<Ports> {
  const { lesson, files } = inputs
  /** After a place was unavailable, it is not tried again until the learner chooses a place. */
  const place = () =>
    run.store.getState().fallback === null ? resolveRuntimeChoice(settings.getState(), lesson) : 'local'
  const own =
    ports.runtimeFor === undefined
      ? ports
      : { ...ports, runtime: ports.runtimeFor(place, (fallback) => run.store.setState({ fallback })) }
  const run: RunControl = createRun(
    {
      lessonId: lesson.id,
      seed: lesson.seeds[0] ?? 1,
      files,
      starterLab: ports.findBuiltLab?.(lesson.start),
      breakpoints: () => collectBreakpoints(ui, files()),
      past: () => pastMoment(ui.getState(), run.store.getState()),
      isAwaitingCheck() {
        const { status, results } = checks.store.getState()
        return status === 'running' && results.length === 0
      },
    },
    own,
  )
  const { backgroundWork } = ports
  const preparation = (): Preparation => {
    const { isHidden, isBatteryLow } = backgroundWork?.getState() ?? {}
    if (isHidden) return 'none'
    return settings.getState().checksAhead && !isBatteryLow ? 'run' : 'boot'
  }
  const checks: ChecksControl = createChecks({ ...inputs, preparation }, own)
  const ui = createUi()
  const closing = new AbortController()
  const unsubscribe = [
    onChange(
      workspace,
      (state) => state.files,
      () => {
        run.filesChanged()
        checks.filesChanged()
      },
    ),
    workspace.subscribe(({ lost }, before) => {
      const loss = lost.at(-1)
      if (loss && !before.lost.includes(loss) && replacesCode(loss)) ui.setState({ isFailureObsolete: true, help: {} })
    }),
    onChange(
      run.store,
      // A lab that is waiting for the sandbox comes first.
      (state) => state.boot?.phase === 'ready' && !isStarting(state),
      (isLoaded) => {
        if (isLoaded) checks.sandboxLoaded(Object.keys(computeFileEdits(lesson.start, files())).length > 0)
      },
    ),
    onChange(settings, (state) => state.checksAhead, checks.preparationChanged),
    ...(backgroundWork ? [backgroundWork.subscribe(checks.preparationChanged)] : []),
    ...followRuns(run.store, checks.store, ui),
    ...followBreakpoints(run.store, ui, files),
    onChange(
      settings,
      (state) => resolveRuntimeChoice(state, lesson),
      () => {
        const { status } = run.store.getState()
        run.store.setState({ fallback: null, ...(status === 'failed' ? { status: 'idle', failure: null } : {}) })
      },
    ),
  ]
  return {
    inputs,
    ports: own,
    closed: closing.signal,
    run,
    checks,
    ui,
    experiments: ports.experiments && laterExperiments(workspace, run.store, ports.experiments),
    tryOut: async (actions) => (await import('./trial-run.ts')).tryOut(actions, lesson, files(), own),
    mayRunAhead: () => preparation() === 'run',
    dispose() {
      for (const stop of unsubscribe) stop()
      closing.abort()
      run.dispose()
      checks.dispose()
    },
  }
}

const replacesCode = ({ how, before }: Loss): boolean =>
  how !== 'deleting' && Object.values(before).some((content) => content !== null)

/** Loads the code for experiments on first use. If that fails, the next call tries again. */
function laterExperiments(
  workspace: WorkspaceStore,
  run: RunStore,
  load: NonNullable<LabPorts['experiments']>,
): () => Promise<ExperimentsStore> {
  let opening: Promise<ExperimentsStore> | null = null
  const open = async (): Promise<ExperimentsStore> => {
    const [{ createExperiments }, tools] = await Promise.all([import('./experiments.ts'), load()])
    return createExperiments(workspace, run, tools)
  }
  return () =>
    (opening ??= open().catch((error: unknown) => {
      opening = null
      throw error
    }))
}
