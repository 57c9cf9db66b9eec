import type { TimedCommand, WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { FileEdits } from '../../contract/files.ts'
import { isReadOnlyCommand } from '../../contract/kubectl.ts'
import { definesLab } from '../../contract/lab.ts'
import { computeFilesDigest } from '../../contract/link-encoding.ts'
import type { SittingRecord } from '../../contract/sitting.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { isClusterFile } from './cluster.ts'
import { MINUTE, type Plan } from './plan.ts'

/** A command that was on its way when the time was up still counts. */
const GRACE: Ns = 5 * SECOND

/** Two sittings with the same edition begin with the same files and get the same deployments. */
export const computeSittingEdition = ({ files, script }: Plan): string =>
  computeFilesDigest({ ...files, '': JSON.stringify(script) })

/** [Z2] Why a candidate may not do this; '' if they may. */
export function explainForbiddenCommand(command: WorldCommand, plan: Plan): string {
  const { name } = plan.rules.witness
  const isWitness = (process: string): boolean => process === name || process.startsWith(`${name}-`)
  if (command.type === 'delay') return 'Packets cannot be delayed by hand in a sitting.'
  if ('process' in command && isWitness(command.process))
    return `${name} is not part of your platform, so you cannot change it.`
  if (
    command.type === 'arm' &&
    (command.scope.to === undefined || [command.scope.to, command.scope.from ?? ''].some(isWitness))
  ) {
    return `A fault has to stay inside your platform: name one of its services, not ${name}.`
  }
  const fixed = Object.keys(getDeployedEdits(command)).find((path) => !isDeployable(path, plan))
  return fixed === undefined ? '' : `${fixed} cannot be deployed in a sitting.`
}

/** The files that a command deploys. */
export const getDeployedEdits = (command: WorldCommand): FileEdits => ('files' in command && command.files) || {}

/** Only the code of the candidate's own services can change while the lab runs, and the files of a cluster. */
export const isDeployable = (path: string, { rules }: Plan): boolean =>
  (isClusterFile(path, rules.services) ||
    (rules.services.some(({ folder }) => path.startsWith(`${folder}/`)) && !definesLab(path))) &&
  !/\\|\/\.{0,2}(\/|$)/.test(path)

/** Whether a command brings new code into the lab. */
export const changesCode = (command: WorldCommand): boolean =>
  command.type === 'eval' ||
  (command.type === 'restart' && command.files !== undefined) ||
  // Setting a variable or adding replicas starts programs too.
  (command.type === 'kubectl' && !isReadOnlyCommand(command.args))

/**
 * [Z5] Why a sitting that was handed in cannot be graded; '' if it can. `extraMinutes`: what a school has added to the
 * plan's time. Anybody can edit a file, so its own word is not enough.
 */
export function findSittingFlaw(record: SittingRecord, plan: Plan, extraMinutes = 0): string {
  const { handedIn, commands } = record
  if (record.edition !== computeSittingEdition(plan)) return 'the sitting was drawn from another edition of the lesson'
  if (handedIn === null) return 'the sitting was not handed in'
  if ((record.extraMinutes ?? 0) !== extraMinutes)
    return `the sitting claims ${record.extraMinutes ?? 0} min of extra time, which is unconfirmed. Use \`faultline grade --times\` with the times.csv of the school that ran it`
  if (handedIn > plan.limit + extraMinutes * MINUTE) return 'the sitting was handed in after its time was up'
  for (const [i, { t, command }] of commands.entries()) {
    if (t > handedIn + GRACE) return `command ${i + 1} came after the sitting was handed in`
    if (t < (commands[i - 1]?.t ?? 0)) return `command ${i + 1} is out of order`
    const refusal = explainForbiddenCommand(command, plan)
    if (refusal !== '') return `command ${i + 1} is not allowed: ${refusal}`
  }
  return ''
}

/** All commands of the run. A colleague's comes first where both have the same moment. */
export const withScript = (own: readonly TimedCommand[], { script }: Plan): TimedCommand[] =>
  [...script, ...own].sort((a, b) => a.t - b.t)

export type CommandEvent = Extract<LabEvent, { kind: 'command' }>

export const isScripted = ({ t, command }: CommandEvent, { script }: Plan): boolean =>
  script.some((one) => one.t === t && JSON.stringify(one.command) === JSON.stringify(command))
