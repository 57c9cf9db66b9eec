import type { Command, PageActions } from '../shared/command.ts'
import type { SittingStores } from './stores/state.ts'

/** A drill or an exam has neither checks nor a solution to look at. */
const OF_LESSONS = /^(check|go-on|solution|panel-checks)$/

/** Fits the commands to a drill or an exam. Those of other lessons stay as they are. */
export function adaptCommandsToSitting(
  commands: Command[],
  { lesson, sitting }: SittingStores,
  page: PageActions,
): Command[] {
  if (lesson.sitting === undefined) return commands
  const own = commands.filter(({ id }) => !OF_LESSONS.test(id))
  if (sitting !== undefined) return own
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
}
