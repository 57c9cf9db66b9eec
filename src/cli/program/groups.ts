import { Help, type Command } from 'commander'

/** The commands by who uses them. Each group starts with the command that is usually the first. */
const GROUPS: Record<string, string[]> = {
  'Run your own project:': ['open', 'doctor', 'run', 'test', 'host', 'kubectl', 'exec', 'export', 'pack'],
  'Find its bugs:': ['swarm', 'explore', 'chaos', 'promtool'],
  'Write and publish a course:': [
    ...['new', 'lessons', 'author', 'check', 'mutate', 'defend', 'incident'],
    ...['build', 'archive', 'editions', 'import'],
  ],
  'Grade a class:': ['grade', 'issuer', 'certify', 'verify'],
  'Run a school:': ['serve', 'worker', 'backup', 'restore'],
}
const ORDER = Object.values(GROUPS).flat()

/** Groups the commands in the program's help. Call it last, or its subcommands would inherit the order. */
export function groupCommands(program: Command): void {
  const help = new Help()
  const listed = help.visibleCommands(program).filter((command) => command.name() !== 'help')
  for (const command of listed) {
    const group = Object.keys(GROUPS).find((heading) => GROUPS[heading]!.includes(command.name()))
    if (group === undefined) throw new Error(`The command ${command.name()} is in no group of the help.`)
    command.helpGroup(group)
  }
  program.configureHelp({
    visibleCommands: () => listed.toSorted((a, b) => ORDER.indexOf(a.name()) - ORDER.indexOf(b.name())),
    groupItems: (_, sorted, headingOf) => help.groupItems(sorted, sorted, headingOf),
    // Each command's own help has its arguments.
    subcommandTerm: (command) => command.name(),
  })
}
