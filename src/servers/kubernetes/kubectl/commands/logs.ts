import { matchesLabelSelector, type Pod } from '../../../../contract/kubernetes.ts'
import { isReady } from '../../controllers/pods.ts'
import type { Cluster } from '../../state.ts'
import { list } from '../../store.ts'
import type { Arguments } from '../arguments.ts'
import { SELECTOR, type Command } from '../command.ts'
import { Failure, quoted, serverFailure } from '../failure.ts'
import { compare, fullName, itemNamed, NAMESPACE, notFound, type Item } from '../resources.ts'
import type { Session } from '../session.ts'
import { findItems, parseTargets } from '../targets.ts'

const USAGE = 'POD | TYPE/NAME [CONTAINER] | -l SELECTOR'
const NO_TIMES = 'Use --tail.'

export const logsCommand: Command = {
  name: 'logs',
  summary: 'Print what a container has written',
  usage: USAGE,
  examples: [
    'deployment/orders',
    'orders-5d8f7c6b9-x2x4z --previous',
    '-l app=orders --prefix --tail=20',
    'job/migrate',
  ],
  flags: [
    { name: 'container', short: 'c', type: 'text', help: 'The container, such as an init container.' },
    { name: 'previous', short: 'p', type: 'switch', help: 'What the container wrote before its last restart.' },
    { name: 'tail', type: 'integer', help: 'Only the last lines. By default all, or 10 with a selector.' },
    { name: 'all-containers', type: 'switch', help: 'Includes the init containers.' },
    { name: 'all-pods', type: 'switch', help: 'All pods of a Deployment or Job, not just one.' },
    { name: 'prefix', type: 'switch', help: 'Starts each line with its pod and container.' },
    SELECTOR,
    {
      name: 'follow',
      short: 'f',
      type: 'switch',
      lacking: true,
      help: 'Run the command again, or read the Logs panel.',
    },
    { name: 'since', type: 'text', lacking: true, help: NO_TIMES },
    { name: 'since-time', type: 'text', lacking: true, help: NO_TIMES },
    { name: 'timestamps', type: 'switch', lacking: true, help: 'The Logs panel shows the time of each line.' },
  ],
  run(session, args) {
    const tail = args.integer('tail') ?? (args.text('selector') ? 10 : -1)
    if (tail < -1) throw new Failure('--tail must be greater than or equal to -1')
    for (const pod of podsFor(session, args))
      for (const container of containersFor(session, args, pod)) {
        const lines = logOf(session.cluster, pod, container, args.on('previous')).match(/[^\n]*\n|[^\n]+/g) ?? []
        const prefix = args.on('prefix') || args.on('all-pods') ? `[pod/${pod.metadata.name}/${container}] ` : ''
        for (const line of tail < 0 ? lines : lines.slice(Math.max(0, lines.length - tail)))
          session.stdout += prefix + line
      }
  },
}

function podsFor(session: Session, args: Arguments): Pod[] {
  const [word] = args.words
  const misuse = (message: string): Failure => new Failure(`${message}\nSee 'kubectl logs -h' for help and examples`)
  if (args.text('selector')) {
    if (word !== undefined) throw misuse('only a selector (-l) or a POD name is allowed')
    const pods = findItems(session, args, [{ kind: 'Pod' }]) as Pod[]
    if (pods.length === 0) session.warn(`No resources found in ${NAMESPACE} namespace.`)
    return pods
  }
  if (word === undefined || args.words.length > 2)
    throw misuse(
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
    )
  const { kind, name = '' } = parseTargets(session, args, word.includes('/') ? [word] : ['pod', word])[0]!
  const item = itemNamed(session.cluster, kind, name)
  if (!item)
    throw new Failure(`${notFound(kind, name).message.replace(/^Error/, 'error')} in namespace ${quoted(NAMESPACE)}`)
  const pods = podsOf(session.cluster, item)
  if (pods.length === 0) throw new Failure(`${fullName(item)} has no pods. "kubectl describe ${word}" may say why.`)
  if (args.on('all-pods')) return pods
  if (pods.length > 1) session.warn(`Found ${pods.length} pods, using pod/${pods[0]!.metadata.name}`)
  return pods.slice(0, 1)
}

/** The pod with the most to tell comes first. Source: ByLogging in kubectl/pkg/util/podutils/podutils.go. */
function podsOf(c: Cluster, item: Item): Pod[] {
  if (item.kind === 'Pod') return [item]
  const selector =
    'spec' in item &&
    'selector' in item.spec &&
    (item.kind === 'Service' ? { matchLabels: item.spec.selector } : item.spec.selector)
  if (!selector) throw new Failure(`cannot get the logs from *${item.apiVersion}.${item.kind}: it selects no pods`)
  const isRunning = ({ status }: Pod): number => Number(status?.phase === 'Running')
  const restarts = ({ status }: Pod): number => status?.containerStatuses?.[0]?.restartCount ?? 0
  return list(c, 'Pod')
    .filter(({ metadata }) => matchesLabelSelector(selector, metadata.labels))
    .sort(
      (a, b) =>
        isRunning(b) - isRunning(a) || Number(isReady(b)) - Number(isReady(a)) || compare(restarts(b), restarts(a)),
    )
}

function containersFor(session: Session, args: Arguments, { metadata, spec }: Pod): string[] {
  const first = spec.initContainers?.map(({ name }) => name) ?? []
  const main = spec.containers[0]!.name
  if (args.on('all-containers')) return [...first, main]
  const wanted = args.words[1] ?? args.text('container')
  if (wanted && wanted !== main && !first.includes(wanted))
    throw new Failure(`container ${wanted} is not valid for pod ${metadata.name}`)
  if (!wanted && first.length > 0)
    session.warn(
      `Defaulted container ${quoted(main)} out of: ${[main, ...first.map((name) => `${name} (init)`)].join(', ')}`,
    )
  return [wanted || main]
}

const PULL_FAILURES = new Map([
  ['ErrImagePull', "image can't be pulled"],
  ['ImagePullBackOff', 'trying and failing to pull image'],
])

/** Source: validateContainerLogStatus in pkg/kubelet/kubelet_pods.go. */
function logOf({ host }: Cluster, { metadata, status }: Pod, container: string, previous: boolean): string {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  const { state, lastState } = statuses.find(({ name }) => name === container) ?? {}
  const subject = `container ${quoted(container)} in pod ${quoted(metadata.name)}`
  const starts = host.logs(metadata.name).filter((start) => start.container === container)
  if (previous && !lastState?.terminated) throw serverFailure('BadRequest', `previous terminated ${subject} not found`)
  if (!state?.running && !state?.terminated && !lastState?.terminated) {
    const reason = state?.waiting?.reason ?? 'ContainerCreating'
    throw serverFailure('BadRequest', `${subject} is waiting to start: ${PULL_FAILURES.get(reason) ?? reason}`)
  }
  // While a container waits for its restart, its latest start is the previous one.
  return starts.at(previous && !state?.waiting ? -2 : -1)?.text ?? ''
}
