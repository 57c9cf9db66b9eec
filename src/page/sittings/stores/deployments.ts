import { getDeployTarget } from '../../../course/sitting/action-text.ts'
import { getDeployedEdits, type CommandEvent } from '../../../course/sitting/rules.ts'
import { applyEdits, computeFileEdits, type Files } from '../../shared/stores/contract.ts'
import type { Deployment } from './state.ts'

/** Derives from the log what each deployment changed in the running platform. The newest comes first. */
export function listDeployments(
  platform: Files,
  { actions, deployments }: Record<'actions' | 'deployments', readonly Pick<CommandEvent, 'seq' | 't' | 'command'>[]>,
): Deployment[] {
  const found: Deployment[] = []
  let files = platform
  for (const event of [...actions, ...deployments].sort((a, b) => a.seq - b.seq)) {
    const { seq, t, command } = event
    const service = getDeployTarget(command)
    if (service === null) continue
    const isOwn = !deployments.includes(event)
    const before = files
    files = applyEdits(before, getDeployedEdits(command))
    // One press of Deploy restarts each service with the same files, so only its first command changes any.
    const paths = Object.keys(isOwn ? computeFileEdits(before, files) : getDeployedEdits(command)).sort()
    const changes = paths.map((path) => ({ path, before: before[path] ?? null, after: files[path] ?? null }))
    if (changes.length > 0) found.push({ seq, t, isOwn, services: [service], changes })
    else {
      const services = found.findLast((one) => one.isOwn)?.services
      if (services && !services.includes(service)) services.push(service)
    }
  }
  return found.reverse()
}
