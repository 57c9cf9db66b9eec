import { findClosestName } from '../../../lib/closest-name.ts'
import { parseArguments, type Arguments } from './arguments.ts'
import type { Command } from './command.ts'
import { applyCommand } from './commands/apply.ts'
import { autoscaleCommand, createCommands } from './commands/create.ts'
import { deleteCommand } from './commands/delete.ts'
import { describeCommand } from './commands/describe.ts'
import { getCommand } from './commands/get.ts'
import { kustomizeCommand } from './commands/kustomize.ts'
import { logsCommand } from './commands/logs.ts'
import { apiResourcesCommand, eventsCommand, versionCommand } from './commands/info-commands.ts'
import { patchCommand } from './commands/patch.ts'
import { rolloutCommands } from './commands/rollout.ts'
import { scaleCommand } from './commands/scale.ts'
import { setEnvCommand, setImageCommand } from './commands/set.ts'
import { tagCommands } from './commands/label-annotate.ts'
import { topCommand } from './commands/top.ts'
import { waitCommand } from './commands/wait.ts'
import { Failure, quoted, UnknownFlag } from './failure.ts'
import { GLOBAL_FLAGS, formatCommandHelp, overview } from './help.ts'
import { NAMESPACE } from './resources.ts'
import type { Session } from './session.ts'
import type { Wait } from './waits.ts'

export const COMMANDS: readonly Command[] = [
  getCommand,
  describeCommand,
  logsCommand,
  eventsCommand,
  topCommand,
  applyCommand,
  ...createCommands,
  patchCommand,
  deleteCommand,
  scaleCommand,
  autoscaleCommand,
  setImageCommand,
  setEnvCommand,
  ...rolloutCommands,
  waitCommand,
  ...tagCommands,
  kustomizeCommand,
  apiResourcesCommand,
  versionCommand,
]

/** Bounds the time that reading a command can take. */
const MAX_LENGTH = 16_384
const USE_A_MANIFEST = 'Write it in a manifest, and run "kubectl apply -f FILE".'
const NO_WAY_IN = 'To look into a pod, use "kubectl logs" and "kubectl describe pod".'
const SEE_HELP = '"kubectl help" lists the commands that it has.'

/** The commands of the real kubectl that a lab lacks, with what to do instead. */
const LACKING = new Map(
  Object.entries({
    'exec attach debug cp': NO_WAY_IN,
    'port-forward proxy': 'Call a Service by its name, as in http://orders:8001, or give it the type LoadBalancer.',
    'edit replace': 'Change the manifest, and run "kubectl apply -f FILE".',
    'run expose set': USE_A_MANIFEST,
    'cordon uncordon drain taint': 'A lab has no nodes. To evict a pod, use "kubectl delete pod NAME".',
    'config cluster-info auth certificate': 'It always talks to the lab, and needs no configuration.',
    'diff explain plugin completion api-versions options': SEE_HELP,
  }).flatMap(([names, advice]) => names.split(' ').map((name) => [name, advice] as const)),
)

/** Runs a command line up to the point where it waits. */
export function dispatch(session: Session, line: readonly string[]): Wait | void {
  if (line.join(' ').length > MAX_LENGTH)
    throw new Failure(`the command is longer than ${MAX_LENGTH} characters. Put its content into a manifest.`)
  const places = placesOfWords(line)
  const asksForHelp = line[places[0] ?? -1] === 'help'
  const words = places.slice(asksForHelp ? 1 : 0).map((at) => line[at]!)
  const command = COMMANDS.find(({ name }) => name.split(' ').every((word, at) => word === words[at]))
  if (!command) return session.print(overview(groupNamed(words)))
  if (asksForHelp) return session.print(formatCommandHelp(command))
  const extra = words[command.name.split(' ').length]
  if (command.refuses && extra !== undefined) throw new Failure(command.refuses(extra))
  const own = places.slice(0, command.name.split(' ').length)
  const args = argumentsOf(
    command,
    line.filter((_, at) => !own.includes(at)),
  )
  if (args.on('help')) return session.print(formatCommandHelp(command))
  const namespace = args.text('namespace') || NAMESPACE
  if (namespace !== NAMESPACE)
    session.warn(`Warning: -n ${namespace} has no effect. A lab keeps every object in the namespace ${NAMESPACE}.`)
  return command.run(session, args)
}

/** Flags may come before the command's name. Like cobra, this assumes that each of those takes a value. */
function placesOfWords(line: readonly string[]): number[] {
  const places: number[] = []
  for (let at = 0; at < line.length && line[at] !== '--'; at++) {
    const word = line[at]!
    if (!word.startsWith('-')) places.push(at)
    else if (/^(--[^=]+|-.)$/.test(word) && word !== '-h' && word !== '--help') at++
  }
  return places
}

/** The commands to list for words that name no command, such as `rollout` alone. */
function groupNamed([first, second]: string[]): readonly Command[] {
  if (first === undefined) return COMMANDS
  const group = COMMANDS.filter(({ name }) => name.startsWith(`${first} `))
  if (group.length > 0 && second === undefined) return group
  const [word, parent] = group.length > 0 ? [second!, `kubectl ${first}`] : [first, 'kubectl']
  const known =
    group.length > 0 ? group.map(({ name }) => name.split(' ')[1]!) : COMMANDS.map(({ name }) => name.split(' ')[0]!)
  const advice = LACKING.get(first)
  const near = findClosestName(word, known)
  if (advice && !(near && group.length > 0))
    throw new Failure(`a lab's kubectl has no ${quoted(group.length > 0 ? `${first} ${word}` : first)}. ${advice}`)
  const hint = near ? `\n\nDid you mean this?\n\t${near}` : `\nRun '${parent} --help' for usage.`
  throw new Failure(`unknown command ${quoted(word)} for "${parent}"${hint}`)
}

function argumentsOf({ name, flags }: Command, line: string[]): Arguments {
  try {
    return parseArguments(line, [...flags, ...GLOBAL_FLAGS])
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    // The real kubectl has many more flags, so an unknown one need not be a mistake.
    const what = error instanceof UnknownFlag ? 'the flags that a lab supports' : 'usage'
    throw new Failure(`${error.message}\nSee 'kubectl ${name} --help' for ${what}.`)
  }
}
