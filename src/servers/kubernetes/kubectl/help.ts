import type { Flag } from './arguments.ts'
import type { Command } from './command.ts'
import { align } from './output/layout.ts'

export const GLOBAL_FLAGS: Flag[] = [
  { name: 'namespace', short: 'n', type: 'text', help: 'A lab has one namespace, default.' },
  { name: 'help', short: 'h', type: 'switch', help: 'Prints this text.' },
  { name: 'context', type: 'text', lacking: true, help: 'It always talks to the lab, so leave the flag out.' },
  { name: 'kubeconfig', type: 'text', lacking: true, help: 'It always talks to the lab, so leave the flag out.' },
]

export const overview = (commands: readonly Command[]): string =>
  [
    "kubectl controls the lab's Kubernetes cluster. Commands that wait do so in virtual time.\n",
    'Commands:',
    align(
      commands.map(({ name, summary }) => [`  ${name}`, summary]),
      3,
    ),
    'Use "kubectl <command> --help" for the flags of a command.',
  ].join('\n')

export function formatCommandHelp({ name, summary, usage, examples, flags }: Command): string {
  const rows = [...flags, ...GLOBAL_FLAGS]
    .filter(({ lacking }) => !lacking)
    .map((flag) => [`  ${flag.short ? `-${flag.short},` : '   '} --${flag.name}`, flag.help])
  return [
    `${summary}.\n`,
    `Usage:\n  ${`kubectl ${name} ${usage}`.trim()}\n`,
    ...(examples.length > 0
      ? [`Examples:\n${examples.map((example) => `  kubectl ${name} ${example}\n`).join('')}`]
      : []),
    `Options:\n${align(rows, 3).trimEnd()}`,
  ].join('\n')
}
