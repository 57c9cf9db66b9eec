import { ActivityFailed } from '../../chaos/built-in-functions.ts'
import type { ChaosAnswer, ChaosLab } from '../../chaos/lab-port.ts'
import type { Lab } from '../../../contract/lab.ts'
import { LabApi } from '../lab-api.ts'
import { CheckMistake, WorldEnded } from '../judge-protocol.ts'
import type { LabWorld } from '../advance-time.ts'
import { TaskScheduler } from './task-scheduler.ts'

type Asked = Parameters<LabApi['serve']>[0]

/**
 * A lab for an experiment. It uses the same LabApi as the checks' `lab`, which has to receive each event of the world.
 */
export function chaosLab(world: LabWorld, lab: Lab, prefix = ''): { lab: ChaosLab; api: LabApi } {
  const turns = new TaskScheduler(world)
  const api = new LabApi(turns.world, lab, prefix)
  /** Maps the experiment's names for faults to those of LabApi. */
  const names = new Map<string, string>()
  const ask = async <T>(request: Asked, member: string): Promise<T> => {
    try {
      return (await api.serve(request))[member] as T
    } catch (error) {
      if (error instanceof CheckMistake || error instanceof WorldEnded) throw new ActivityFailed(error.message)
      throw error
    }
  }
  const chaos: ChaosLab = {
    now: () => world.now,
    start: (work) => turns.start(work),
    all: () => turns.all(),
    sleep: (seconds) => ask({ op: 'sleep', seconds }, ''),
    send: (request, times, every) =>
      ask<ChaosAnswer[]>({ op: 'send', ...request, times, every, seconds: 0 }, 'responses'),
    async arm(id, { spec, scope }) {
      const old = id === null ? undefined : names.get(id)
      if (old !== undefined) await ask({ op: 'clear', id: old }, '')
      const armed = await ask<string>({ op: 'arm', spec: { ...spec }, scope: { ...scope } }, 'id')
      names.set(id ?? armed, armed)
      return id ?? armed
    },
    async clear(id) {
      const armed = names.get(id)
      if (armed === undefined)
        throw new ActivityFailed(
          `no fault "${id}" has been injected${names.size > 0 ? `; injected so far: ${[...names.keys()].join(', ')}` : ''}`,
        )
      await ask({ op: 'clear', id: armed }, '')
    },
    crash: (process) => ask({ op: 'crash', process }, ''),
    stop: (process) => ask({ op: 'stop', process }, ''),
    restart: (process) => ask({ op: 'restart', process }, ''),
    kubectl: (args) => ask({ op: 'kubectl', args, files: {} }, 'result'),
    waitReady: (process, within) => ask({ op: 'wait_ready', process, within }, 'problem'),
    running: (process) => ask({ op: 'running', process }, 'running'),
    logs: (process) => ask({ op: 'logs', process }, 'text'),
    events: ({ since, ...filter }) => ask({ op: 'events', since, ...filter }, 'events'),
  }
  return { lab: chaos, api }
}
