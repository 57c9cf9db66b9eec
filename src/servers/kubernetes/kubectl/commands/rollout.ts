import type { Deployment, StatefulSet } from '../../../../contract/kubernetes.ts'
import { getRevision } from '../../controllers/deployment-revisions.ts'
import { timestamp } from '../../state.ts'
import type { Arguments } from '../arguments.ts'
import { editObject } from '../edit-object.ts'
import { FILES, SELECTOR, timeoutFlag, type Command } from '../command.ts'
import { Failure, quoted } from '../failure.ts'
import { hasFileArguments } from '../manifest-files.ts'
import { formatJsonValue } from '../output/jsonpath.ts'
import { align } from '../output/layout.ts'
import { fullName, NAMESPACE, getResource, type Item } from '../resources.ts'
import { CHANGE_CAUSE, listRevisions } from '../revisions.ts'
import type { Session } from '../session.ts'
import { findItems, parseTargets } from '../targets.ts'
import { computeDeadline, createGoal } from '../waits.ts'

/** Sources: kubectl/pkg/cmd/rollout and kubectl/pkg/polymorphichelpers. */

const common = { usage: 'deployment/NAME', examples: ['deployment/orders'], flags: [...FILES, SELECTOR] }

/** Such as: deployments.apps "orders". */
function subject({ kind, metadata }: Item): string {
  const { plural, apiVersion } = getResource(kind)
  return `${[plural, ...apiVersion.split('/').slice(0, -1)].join('.')} ${quoted(metadata.name)}`
}

function workloadsOf(session: Session, args: Arguments): (Deployment | StatefulSet)[] {
  if (args.words.length === 0 && !hasFileArguments(args)) throw new Failure('required resource not specified')
  const items = findItems(session, args, parseTargets(session, args))
  if (items.length === 0 && session.failures.length === 0) session.warn(`No resources found in ${NAMESPACE} namespace.`)
  for (const item of items.filter(({ kind }) => kind !== 'Deployment' && kind !== 'StatefulSet'))
    session.failures.push(new Failure(`${subject(item)} has no rollouts. Name a Deployment: deployment/NAME`))
  return items.filter((item) => item.kind === 'Deployment' || item.kind === 'StatefulSet')
}

function deploymentsOf(session: Session, args: Arguments): Deployment[] {
  const items = workloadsOf(session, args)
  for (const item of items.filter(({ kind }) => kind === 'StatefulSet'))
    session.failures.push(
      new Failure(
        `in a lab, ${subject(item)} has only "rollout status" and "rollout restart". To go back, apply its earlier manifest.`,
      ),
    )
  return items.filter((item) => item.kind === 'Deployment')
}

const status: Command = {
  ...common,
  name: 'rollout status',
  summary: 'Follow a rollout until it has finished or failed',
  examples: ['deployment/orders --timeout=60s'],
  flags: [
    timeoutFlag('How long to wait at most, such as 60s. By default, the progress deadline ends the wait.'),
    { name: 'watch', short: 'w', type: 'switch', help: 'With --watch=false, prints the status once.' },
    { name: 'revision', type: 'integer', help: 'Fails if another revision takes over.' },
    ...common.flags,
  ],
  run(session, args) {
    const until = { type: 'rollout', revision: args.integer('revision') ?? 0, once: !args.on('watch', true) } as const
    const goals = workloadsOf(session, args).map((workload) => createGoal(workload, { ...until, said: '' }))
    return { goals, deadline: computeDeadline(session.cluster, args.duration('timeout') || null) }
  },
}

const restart: Command = {
  ...common,
  name: 'rollout restart',
  summary: 'Replace all pods in a rolling update',
  run: (session, args) =>
    session.each(workloadsOf(session, args), (deployment) => {
      if (deployment.kind === 'Deployment' && deployment.spec.paused)
        throw new Failure(`${subject(deployment)} can't restart paused deployment (run rollout resume first)`)
      const changed = editObject(session.cluster, deployment, ({ spec: { template } }) => {
        const metadata = (template.metadata ??= {})
        metadata.annotations = {
          ...metadata.annotations,
          'kubectl.kubernetes.io/restartedAt': timestamp(session.cluster),
        }
      })
      if (!changed)
        throw new Failure(
          `failed to create patch for ${deployment.metadata.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
        )
      session.print(`${fullName(deployment)} restarted`)
    }),
}

const pausing = (verb: string, paused: boolean, summary: string): Command => ({
  ...common,
  name: `rollout ${verb}`,
  summary,
  run: (session, args) =>
    session.each(deploymentsOf(session, args), (deployment) => {
      if ((deployment.spec.paused ?? false) === paused)
        throw new Failure(`${subject(deployment)} is ${paused ? 'already' : 'not'} paused`)
      editObject(session.cluster, deployment, ({ spec }) => (paused ? (spec.paused = true) : delete spec.paused))
      session.print(`${fullName(deployment)} ${verb}d`)
    }),
})

/** A rollback keeps these annotations of the Deployment, and takes the others from the ReplicaSet. */
const isOwn = ([key]: [string, string]): boolean =>
  key.startsWith('deployment.kubernetes.io/') || key === 'kubectl.kubernetes.io/last-applied-configuration'

const undo: Command = {
  ...common,
  name: 'rollout undo',
  summary: 'Roll back to an earlier revision',
  examples: ['deployment/orders', 'deployment/orders --to-revision=1'],
  flags: [{ name: 'to-revision', type: 'integer', help: 'By default, the one before the latest.' }, ...common.flags],
  run: (session, args) =>
    session.each(deploymentsOf(session, args), (deployment) => {
      const wanted = args.integer('to-revision') ?? 0
      const history = listRevisions(session.cluster, deployment)
      const set = wanted === 0 ? history.at(-2) : history.find((one) => getRevision(one) === wanted)
      if (!set && wanted !== 0) throw new Failure(`unable to find specified revision ${wanted} in history`)
      if (!set) throw new Failure(`no rollout history found for deployment ${quoted(deployment.metadata.name)}`)
      if (deployment.spec.paused)
        throw new Failure(
          "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
        )
      const template = structuredClone(set.spec.template)
      delete template.metadata?.labels?.['pod-template-hash']
      if (formatJsonValue(template) === formatJsonValue(deployment.spec.template))
        return session.print(
          `${fullName(deployment)} skipped rollback (current template already matches revision ${wanted})`,
        )
      editObject(session.cluster, deployment, ({ spec, metadata }) => {
        spec.template = template
        metadata.annotations = Object.fromEntries([
          ...Object.entries(metadata.annotations ?? {}).filter(isOwn),
          ...Object.entries(set.metadata.annotations ?? {}).filter((entry) => !isOwn(entry)),
        ])
      })
      session.print(`${fullName(deployment)} rolled back`)
    }),
}

const history: Command = {
  ...common,
  name: 'rollout history',
  summary: 'List the revisions of a Deployment',
  run: (session, args) =>
    session.each(deploymentsOf(session, args), (deployment) => {
      const sets = listRevisions(session.cluster, deployment)
      const rows = sets.map((set) => [String(getRevision(set)), set.metadata.annotations?.[CHANGE_CAUSE] ?? '<none>'])
      session.print(`${fullName(deployment)} `)
      session.print(sets.length > 0 ? align([['REVISION', 'CHANGE-CAUSE'], ...rows], 2) : 'No rollout history found.')
    }),
}

export const rolloutCommands: Command[] = [
  status,
  history,
  undo,
  restart,
  pausing('pause', true, 'Keep changes of a Deployment from being rolled out'),
  pausing('resume', false, 'Continue a paused rollout'),
]
