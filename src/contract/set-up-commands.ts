import type { Lab } from './lab.ts'

/** The commands that `--before` or a scenario's `before` have added to a lab, as SERVICE COMMAND. */
export const listSetUpCommands = ({ services }: Lab): string[] =>
  services.flatMap(({ name, steps = [] }) =>
    steps.filter(({ isSetUp }) => isSetUp).map(({ argv }) => `${name} ${argv.at(-1)}`),
  )
