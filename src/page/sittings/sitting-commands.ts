import type { Command, PageActions } from '../shared/command.ts'
import type { SittingStores } from './stores/state.ts'

/** A drill or an exam has neither checks nor a solution to look at. */
const OF_LESSONS = /^(check|checks-ahead|go-on|solution|panel-checks)$/
/** In a sitting, the rules decide how the lab runs. */
const OF_FREE_LABS = /^(run|stop|places|pause|step|speed-.*|report|panel-experiment)$/
/** These would give the candidate a copy of the platform to try things on. */
const COPIES = /^(share|copy-to-playground)$/

/** Fits the commands to a drill or an exam. Those of other lessons stay as they are. */
export function adaptCommandsToSitting(
  commands: Command[],
  { lesson, sitting, run, ui }: SittingStores,
  page: PageActions,
): Command[] {
  if (lesson.sitting === undefined) return commands
  const own = commands.filter(({ id }) => !OF_LESSONS.test(id))
  if (sitting === undefined)
    return [
      {
        id: 'sit',
        title: `Start or continue the ${lesson.sitting.count === 1 ? 'drill' : 'exam'}`,
        group: 'Lab',
        keys: 'Ctrl+Enter',
        run: () => page.goTo(`/sitting/${lesson.id}`),
      },
      ...own,
    ]
  const { phase, pause } = sitting.getState()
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
