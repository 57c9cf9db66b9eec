import type { Lab } from '../../contract/lab.ts'
import { SECOND } from '../../lib/time.ts'
import { CheckMistake, WorldEnded } from './judge-protocol.ts'
import { collectProcessOutput, processIsUp, getProcessService } from './wait-until-ready.ts'
import { runWorld, type LabWorld } from './advance-time.ts'

/** The time limit for a stop. It is longer than any grace period between SIGTERM and SIGKILL. */
const STOP_LIMIT = 3600 * SECOND
const LOG_LINES = 5

/**
 * The processes that a name means: a single one, or all replicas of a service. An environment of a function has to be
 * named itself.
 */
export function resolveProcesses(world: LabWorld, name: string): string[] {
  const all = [...world.processes(), ...(world.pods?.() ?? [])]
  const found =
    all.includes(name) || !world.process(name)
      ? all.filter((one) => one === name || world.process(one)?.service === name)
      : [name]
  if (found.length === 0) throw new CheckMistake(`there is no service '${name}' in this lab; it has ${all.join(', ')}`)
  return found
}

/**
 * The processes whose log a name means. What a function prints is in the logs of its environments, with those that are
 * gone.
 */
export function resolveLogSources(world: LabWorld, name: string): string[] {
  const started = world.log.events.flatMap((event) =>
    event.kind === 'process.start' && event.service === name ? [event.process] : [],
  )
  return [
    ...new Set([...(started.length > 0 && world.pods?.().length ? [] : resolveProcesses(world, name)), ...started]),
  ]
}

export const isRunning = (world: LabWorld, name: string): boolean =>
  resolveProcesses(world, name).some((one) => world.process(one)!.running)

export async function stopService(world: LabWorld, name: string): Promise<void> {
  const processes = resolveProcesses(world, name)
  world.apply({ type: 'stop', process: name })
  const ended = (): boolean => processes.every((process) => !world.process(process)!.running)
  await runWorld(world, world.now + STOP_LIMIT, ended)
}

/** Resolves to '' once the service is ready, or to the reason why it is not. */
export async function waitReady(world: LabWorld, lab: Lab, name: string, seconds: number): Promise<string> {
  const processes = resolveProcesses(world, name)
  // The cluster hears of a crash in a step of its own.
  if (lab.cluster) await world.runUntil(world.now)
  const isUp = (process: string): boolean =>
    world.processes().includes(process)
      ? processIsUp(world.process(process)!, getProcessService(lab, world, process))
      : !world.unsettled?.(world.process(process)!.service)
  const up = (): boolean => processes.every(isUp)
  if (await runWorld(world, world.now + Math.round(seconds * SECOND), up)) return ''
  if (world.ended) throw new WorldEnded(world.ended.detail)
  const lines = collectProcessOutput(world.log.events, processes).trimEnd().split('\n').slice(-LOG_LINES).join(' / ')
  return `${name} was not ready within ${seconds} s${lines === '' ? '' : `; its log ends with: ${lines}`}`
}
