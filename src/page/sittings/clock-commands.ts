import type { Command, PageActions, WithOwnCommands } from '../shared/command.ts'
import type { SittingStores } from './stores/state.ts'

/** In a sitting, the rules decide how the lab runs. */
const OF_FREE_LABS = /^(run|stop|places|pause|step|speed-.*|report|panel-experiment)$/
/** These would give the candidate a copy of the platform to try things on. */
const COPIES = /^(share|copy-to-playground)$/

/** Gives the lab of a sitting the commands that apply while its clock runs. */
export const withClockCommands = (stores: SittingStores): SittingStores & WithOwnCommands => ({
  ...stores,
  adaptCommands: (usual, page) => adaptCommands(usual, stores, page),
})

function adaptCommands(own: Command[], { sitting, run, ui }: SittingStores, page: PageActions): Command[] {
  const { phase, pause } = sitting!.getState()
  const deploy = async () => {
    const restarted = await run.getState().applyEdits()
    if (restarted.length > 0) ui.getState().raiseLab(true)
    page.saved(restarted.length > 0 ? `Deployed ${restarted.join(', ')}.` : 'Nothing was deployed.')
  }
  return [
    { id: 'apply', title: 'Deploy my edits', group: 'Lab', keys: 'Ctrl+S', run: () => void deploy() },
    {
      id: 'run',
      title: 'Start the lab again',
      group: 'Lab',
      paletteOnly: true,
      enabled: phase === 'stuck',
      run: () => void run.getState().start(),
    },
    { id: 'pause', title: 'Pause', group: 'Time', keys: 'F8', enabled: phase === 'running', run: pause },
    ...own.filter(({ id }) => id !== 'apply' && !OF_FREE_LABS.test(id) && (!COPIES.test(id) || phase === 'over')),
  ]
}
