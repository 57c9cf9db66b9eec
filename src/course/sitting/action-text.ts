import type { WorldCommand } from '../../contract/commands.ts'
import { kubectlLine, isReadOnlyCommand } from '../../contract/kubectl.ts'
import { plural } from '../../lib/plural.ts'
import { SECOND, type Ns } from '../../lib/time.ts'

/** 3:07, or 1:03:07. */
export function minutesText(time: Ns): string {
  const seconds = Math.max(0, Math.floor(time / SECOND))
  const two = (number: number): string => String(number).padStart(2, '0')
  const minutes = Math.floor(seconds / 60)
  return minutes < 60
    ? `${minutes}:${two(seconds % 60)}`
    : `${Math.floor(minutes / 60)}:${two(minutes % 60)}:${two(seconds % 60)}`
}

export const customersText = (count: number): string => plural(count, 'customer')

/** The service, or whatever else a command deploys; null if it brings no files. */
export function getDeployTarget(command: WorldCommand): string | null {
  if (command.type === 'restart') return command.files === undefined ? null : command.process
  if (command.type !== 'kubectl' || command.files === undefined) return null
  return command.args[0] === 'rollout' ? command.args.at(-1)!.replace(/^deployment\//, '') : 'manifests'
}

/** What the candidate did, as a sentence; '' for a command that only looks. */
export function actionText(command: WorldCommand): string {
  const paths = 'files' in command ? Object.keys(command.files ?? {}) : []
  if (paths.length > 0) return `You deployed ${paths.join(', ')}.`
  switch (command.type) {
    case 'restart':
      return `You restarted ${command.process}.`
    case 'crash':
      return `You crashed ${command.process}.`
    case 'stop':
      return `You stopped ${command.process}.`
    case 'eval':
      return `You ran Python in ${command.process}.`
    case 'query':
      return /^\s*select\b/i.test(command.sql) ? '' : `You sent a statement to ${command.process}.`
    case 'breakpoints':
      return ''
    case 'publish':
      return `You published a message to ${command.process}.`
    case 'replay':
      return `You replayed messages on ${command.process}.`
    case 'arm':
      return 'You injected a fault.'
    case 'clear':
      return 'You cleared a fault.'
    case 'http':
      return command.request.method === 'GET' ? '' : `You sent ${command.request.method} ${command.request.url}.`
    case 'kubectl':
      return isReadOnlyCommand(command.args) ? '' : `You ran ${kubectlLine(command.args)}.`
    case 'cancel':
    case 'delay':
    case 'socket':
      return ''
  }
}
