import { KUBECTL_VERBS, getKubectlVerb } from '../../../../contract/kubectl.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import type { LabAccess } from './lab-access.ts'

const KINDS = [
  'pods',
  'deployments',
  'replicasets',
  'statefulsets',
  'services',
  'jobs',
  'cronjobs',
  'configmaps',
  'secrets',
  'hpa',
]
const SUBCOMMANDS: Record<string, string[]> = {
  rollout: ['status', 'history', 'undo', 'restart', 'pause', 'resume'],
  set: ['image', 'env'],
}

/** Runs kubectl in the lab, and shows its output as it comes. */
export async function kubectl(lab: LabAccess, args: readonly string[]): Promise<void> {
  if (!lab.hasCluster())
    throw new Failure('This lab has no Kubernetes cluster. A project with manifests in k8s/ runs as one.')
  const id = lab.newId()
  let log = lab.events()
  let read = log.length
  lab.send({ type: 'kubectl', id, args: [...args] })
  const tone = isTable(args) ? 'table' : 'out'
  const show: LabAccess['say'] = (as, text) => {
    if (text !== '') lab.say(as, text.replace(/\n$/, ''))
  }
  // Most commands end as soon as the lab takes them, even if it is paused.
  let isTaken = false
  const look = (): number | null => {
    // A command that acts on an earlier moment continues another log.
    if (log !== lab.events()) [log, read] = [lab.events(), 0]
    for (; read < log.length; read++) {
      const event = log[read]!
      if (event.kind === 'command' && event.command.type === 'kubectl' && event.command.id === id) isTaken = true
      if (event.kind !== 'kubectl' || event.id !== id) continue
      // The result comes last, where it stays in view: below any warnings, or as the error.
      if (event.code === 0) show('note', event.stderr)
      show(tone, event.stdout)
      if (event.code !== 0) show('error', event.stderr)
      if (event.code !== undefined) return event.code
    }
    return null
  }
  await lab.wait(look, () => isTaken)
}

/** Events and labels wrap instead, because their long last column is what the learner has asked for. */
const isTable = (args: readonly string[]): boolean =>
  (['get', 'top'].includes(getKubectlVerb(args)) || args.includes('history')) &&
  !args.some((arg) => /^(--show-labels|ev|events?)$/.test(arg))

/** The words that can follow those that have been typed. */
export function completeKubectl(lab: LabAccess, before: readonly string[]): string[] {
  const [verb, next] = before
  if (verb === undefined) return [...KUBECTL_VERBS]
  if (before.at(-1) === '-f' && verb !== 'logs')
    return Object.keys(lab.project())
      .filter((path) => /\.(ya?ml|json)$/.test(path))
      .flatMap((path) => [path, path.replace(/[^/]+$/, '') || '.'])
  if (verb === 'apply') return ['-f']
  if (next === undefined && Object.hasOwn(SUBCOMMANDS, verb)) return SUBCOMMANDS[verb]!
  const named = (kind: string): string[] =>
    lab.services().flatMap(({ name, workload }) => (workload?.toLowerCase() === kind ? [name] : []))
  const pods = lab.names().filter((name) => !lab.services().some((one) => !one.workload && one.name === name))
  const whole = ['deployment', 'statefulset', 'job'].flatMap((kind) => named(kind).map((name) => `${kind}/${name}`))
  if (verb === 'logs') return [...pods, ...whole]
  if (!['get', 'describe', 'delete'].includes(verb)) return whole
  if (next === undefined) return [...KINDS, ...(verb === 'get' ? ['all', 'endpoints', 'events'] : [])]
  return /^po(ds?)?$/.test(next)
    ? pods
    : named(['job', 'cronjob', 'statefulset'].find((kind) => next.startsWith(kind)) ?? 'deployment')
}
