import type { Pod } from '../../../../contract/kubernetes.ts'
import { SECOND } from '../../../../lib/time.ts'
import { sample, usageBetween, type Sample } from '../../controllers/autoscaler-metrics.ts'
import { getComponentState, type Cluster } from '../../state.ts'
import { list } from '../../store.ts'
import { NO_HEADERS, SELECTOR, type Command } from '../command.ts'
import { Failure } from '../failure.ts'
import { table } from '../output/layout.ts'
import { NAMESPACE } from '../resources.ts'
import { findItems, parseTargets } from '../targets.ts'

/** That of metrics-server. */
const WINDOW = 15 * SECOND

const samplesIn = (c: Cluster): [Sample, Sample] =>
  getComponentState(c, 'kubectl top', () => [sample(c, []), sample(c, [])] as [Sample, Sample])

/** Samples only when the cluster is awake anyway, so in a quiet one the window is longer. */
export function sampleForTop(c: Cluster): void {
  const samples = samplesIn(c)
  if (c.host.now - samples[1].t >= WINDOW) samples.splice(0, 2, samples[1], sample(c, list(c, 'Pod')))
}

export const topCommand: Command = {
  name: 'top',
  summary: 'Show how much CPU the pods use',
  usage: 'pods [NAME | -l SELECTOR]',
  examples: ['pods', 'pods -l app=orders'],
  flags: [SELECTOR, NO_HEADERS],
  run(session, args) {
    const c = session.cluster
    if (!/^po(ds?)?$/.test(args.words[0] ?? '')) throw new Failure('a lab measures only pods. Use "kubectl top pods".')
    const pods = findItems(session, args, parseTargets(session, args)) as Pod[]
    if (session.failures.length > 0) return
    if (pods.length === 0) return session.warn(`No resources found in ${NAMESPACE} namespace.`)
    const usage = [...usageBetween(c, pods, samplesIn(c)[0], sample(c, pods))]
    if (usage.length === 0) throw new Failure('metrics not available yet')
    const rows = usage.map(([{ metadata }, { millicores }]) => [metadata.name, `${millicores}m`, '<unknown>'])
    session.stdout += table([...(args.on('no-headers') ? [] : [['NAME', 'CPU(cores)', 'MEMORY(bytes)']]), ...rows])
  },
}
