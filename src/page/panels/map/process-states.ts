import { howOften } from '../../../lib/plural.ts'
import type { Meaning } from '../../design/index.ts'
import type { MapNode, NodeState } from './map-content.ts'

/** How each state is shown: always as a word, and with a meaning (colour and shape) if it has one. */
export const STATE_WORDS: Record<NodeState, { word: string; meaning: Meaning | null }> = {
  waiting: { word: 'not started', meaning: null },
  starting: { word: 'starting', meaning: null },
  running: { word: 'running', meaning: 'healthy' },
  ready: { word: 'ready', meaning: 'healthy' },
  healthy: { word: 'healthy', meaning: 'healthy' },
  unhealthy: { word: 'unhealthy', meaning: 'degraded' },
  stopped: { word: 'stopped', meaning: null },
  crashed: { word: 'crashed', meaning: 'failed' },
  outsider: { word: '', meaning: null },
}

/** A service with a blocked event loop is running, but does nothing. */
export const describeProcessState = ({
  state,
  blocked,
  workload,
}: Pick<MapNode, 'state' | 'blocked' | 'workload'>): { word: string; meaning: Meaning | null } =>
  workload && state !== 'waiting' && state !== 'starting'
    ? workload
    : blocked === ''
      ? STATE_WORDS[state]
      : { word: 'loop blocked', meaning: 'degraded' }

/** Describes a service's crashes. They are shown even if it has restarted by itself. */
export const describeCrashes = ({ crashes, lastCrash }: NonNullable<MapNode['process']>): string =>
  crashes === 0 ? '' : `, crashed ${howOften(crashes)} (${lastCrash})`
