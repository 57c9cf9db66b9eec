import type { Command } from '../shared/command.ts'
import type { IncidentStores } from './stores/open-lab.ts'

/** An incident has neither checks nor a solution, and its lab runs where its shifts were played. */
const LEFT_OUT = /^(apply|check|panel-checks|panel-experiment|places|report|copy-to-playground)$/

export const adaptCommandsToIncident =
  ({ response }: IncidentStores) =>
  (commands: Command[]): Command[] => [
    {
      id: 'apply',
      title: 'Deploy my edits',
      group: 'Lab',
      keys: 'Ctrl+S',
      run: () => void response.getState().deploy(),
    },
    ...commands.filter(({ id }) => !LEFT_OUT.test(id)),
  ]
