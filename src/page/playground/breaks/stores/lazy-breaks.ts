import type { OwnRun } from '../../../lab/stores/own-run.ts'
import type { WorkspaceStore } from '../../../lab/stores/workspace.ts'
import type { BreaksPorts, BreaksStore } from './state.ts'

/** Gives a project "Find what breaks", whose code loads when it is first used. */
export function lazyBreaks(workspace: WorkspaceStore, { inputs, run, ui, closed, ports }: OwnRun<BreaksPorts>) {
  let opening: Promise<BreaksStore> | undefined
  const open = async () => (await import('./breaks.ts')).createBreaks({ ...inputs, workspace, run, ui, closed }, ports)
  const breaks = () => (opening ??= open())
  return { breaks, addCheck: async () => (await breaks()).getState().newCheck() }
}
