import type { CommandEvent } from '../../../course/sitting/rules.ts'
import { applyEdits, editsOf, type Files } from '../contract.ts'
import type { Deployment } from './state.ts'

/** Derives from the log what each deployment changed in the running platform. The newest comes first. */
export function deploymentsOf(
  platform: Files,
  { actions, deployments }: Record<'actions' | 'deployments', readonly Pick<CommandEvent, 'seq' | 't' | 'command'>[]>,
): Deployment[] {
  const found: Deployment[] = []
  let files = platform
  for (const event of [...actions, ...deployments].sort((a, b) => a.seq - b.seq)) {
    const { seq, t, command } = event
    if (command.type !== 'restart' || command.files === undefined) continue
    const isOwn = !deployments.includes(event)
    const before = files
    files = applyEdits(before, command.files)
    // One press of Deploy restarts each service with the same files, so only its first command changes any.
    const paths = Object.keys(isOwn ? editsOf(before, files) : command.files).sort()
    const changes = paths.map((path) => ({ path, before: before[path] ?? null, after: files[path] ?? null }))
    if (changes.length > 0) found.push({ seq, t, isOwn, services: [command.process], changes })
    else {
      const services = found.findLast((one) => one.isOwn)?.services
      if (services && !services.includes(command.process)) services.push(command.process)
    }
  }
  return found.reverse()
}
