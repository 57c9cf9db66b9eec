import type { Deployment, StatefulSet } from '../../../contract/kubernetes.ts'
import type { Ns } from '../../../lib/time.ts'
import { getRevision } from '../controllers/deployment-revisions.ts'
import type { Cluster } from '../state.ts'
import { Failure, quoted } from './failure.ts'
import { evaluate, parseRelaxedPath, formatJsonValue } from './output/jsonpath.ts'
import { fullName, itemNamed, getResource, typeName, type Item } from './resources.ts'
import type { Session } from './session.ts'

/** What a command waits for. It is plain data, so a checkpoint can be taken in the middle of a command. */
export interface Wait {
  /** One after another. */
  goals: Goal[]
  deadline: Ns | null
}

interface Goal {
  kind: Item['kind']
  name: string
  uid?: string
  until: WaitCondition
}

export type WaitCondition =
  | { type: 'rollout'; revision: number; once: boolean; said: string }
  | { type: 'condition'; name: string; status: string }
  | { type: 'field'; path: string; value: string | undefined }
  | { type: 'deletion'; silent: boolean }
  | { type: 'creation' }

export const createGoal = ({ kind, metadata: { name, uid } }: Item, until: WaitCondition): Goal => ({
  kind,
  name,
  uid,
  until,
})

/** Null also for a time beyond the range of the virtual clock. */
export function computeDeadline({ host }: Cluster, timeout: Ns | null): Ns | null {
  return timeout !== null && Number.isSafeInteger(host.now + timeout) ? host.now + timeout : null
}

/** Drops the goals that have been met or have failed. The wait is over when none is left. */
export function advance(session: Session, wait: Wait): void {
  const expired = wait.deadline !== null && session.cluster.host.now >= wait.deadline
  for (let goal = wait.goals[0]; goal; goal = wait.goals[0]) {
    if (session.attempt(() => isMet(session, goal)) === false) {
      if (!expired) return
      const on = goal.until.type === 'rollout' ? '' : ` on ${getResource(goal.kind).plural}/${goal.name}`
      session.failures.push(new Failure(`timed out waiting for the condition${on}`))
    }
    wait.goals.shift()
  }
}

function isMet(session: Session, { kind, name, uid, until }: Goal): boolean {
  const item = itemNamed(session.cluster, kind, name)
  if (until.type === 'rollout') {
    if ((item?.kind !== 'Deployment' && item?.kind !== 'StatefulSet') || item.metadata.uid !== uid)
      throw new Failure('object has been deleted')
    const pending = item.kind === 'Deployment' ? pendingIn(item, until.revision) : pendingInSet(item)
    const line =
      pending ?? (item.kind === 'Deployment' ? `deployment ${quoted(name)} successfully rolled out` : rolledOut(item))
    if (line !== until.said) session.print(line)
    until.said = line
    return pending === null || until.once
  }
  if (until.type === 'deletion') {
    const gone = !item || item.metadata.uid !== uid
    if (gone && !until.silent) session.print(`${typeName(kind)}/${name} condition met`)
    return gone
  }
  if (!item || !holds(item, until)) return false
  session.print(`${fullName(item)} condition met`)
  return true
}

function holds(item: Item, until: WaitCondition): boolean {
  if (until.type === 'field') {
    const found = evaluate(parseRelaxedPath(until.path), item)
    if (found.length > 1) throw new Failure('given jsonpath expression matches more than one value')
    return found.length === 1 && (until.value === undefined || formatJsonValue(found[0]) === until.value)
  }
  if (until.type !== 'condition') return true
  const conditions = 'status' in item && item.status && 'conditions' in item.status ? item.status.conditions : []
  return conditions?.find(({ type }) => type.toLowerCase() === until.name)?.status.toLowerCase() === until.status
}

/** Null once the rollout has finished. Source: kubectl/pkg/polymorphichelpers/rollout_status.go. */
function pendingIn(deployment: Deployment, revision: number): string | null {
  const { metadata, spec, status = {} } = deployment
  if (revision > 0 && revision !== getRevision(deployment))
    throw new Failure(
      `desired revision (${revision}) is different from the running revision (${getRevision(deployment)})`,
    )
  if ((metadata.generation ?? 0) > (status.observedGeneration ?? 0))
    return 'Waiting for deployment spec update to be observed...'
  if (status.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    throw new Failure(`deployment ${quoted(metadata.name)} exceeded its progress deadline`)
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0 } = status
  const waiting = `Waiting for deployment ${quoted(metadata.name)} rollout to finish`
  if (updated < spec.replicas) return `${waiting}: ${updated} out of ${spec.replicas} new replicas have been updated...`
  if (replicas > updated) return `${waiting}: ${replicas - updated} old replicas are pending termination...`
  return available < updated ? `${waiting}: ${available} of ${updated} updated replicas are available...` : null
}

function pendingInSet({ spec: { replicas, updateStrategy }, status }: StatefulSet): string | null {
  if (updateStrategy.type !== 'RollingUpdate')
    throw new Failure('rollout status is only available for RollingUpdate strategy type')
  if (!status) return 'Waiting for statefulset spec update to be observed...'
  const { readyReplicas: ready = 0, updatedReplicas: updated = 0, currentRevision, updateRevision } = status
  if (ready < replicas) return `Waiting for ${replicas - ready} pods to be ready...`
  if (!updateStrategy.rollingUpdate)
    return currentRevision === updateRevision
      ? null
      : `waiting for statefulset rolling update to complete ${updated} pods at revision ${updateRevision}...`
  const wanted = replicas - updateStrategy.rollingUpdate.partition
  return updated < wanted
    ? `Waiting for partitioned roll out to finish: ${updated} out of ${wanted} new pods have been updated...`
    : null
}

const rolledOut = ({ spec, status }: StatefulSet): string =>
  spec.updateStrategy.rollingUpdate
    ? `partitioned roll out complete: ${status?.updatedReplicas ?? 0} new pods have been updated...`
    : `statefulset rolling update complete ${status?.currentReplicas ?? 0} pods at revision ${status?.currentRevision}...`
