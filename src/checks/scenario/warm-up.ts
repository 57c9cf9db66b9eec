import { hasProgram, type Lab } from '../../contract/lab.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'

/** A worker, or a service behind a proxy, declares no port, so it counts as ready while it is still starting. */
export const computeWarmUpTime = ({ services }: Lab): Ns =>
  services.some((service) => hasProgram(service) && service.replicas > 0 && service.ports.length === 0)
    ? 10 * SECOND
    : 0

/** Gives such services their time. Returns the reason if one has failed for good by then. */
export async function warmUp(world: World, lab: Lab): Promise<string | null> {
  if (computeWarmUpTime(lab) === 0) return null
  await world.runUntil(world.now + computeWarmUpTime(lab))
  return describeFirstFailure(
    world,
    world.processes().filter((name) => !world.process(name)!.restarting),
  )
}

/** Describes the first of these processes that is down after an error. */
export function describeFirstFailure(world: World, processes: string[]): string | null {
  const name = processes.find((one) => !world.process(one)!.running && world.process(one)!.exitCode)
  const own = world.log.events.filter(({ process }) => process === name)
  const exit = own.findLast((event) => event.kind === 'process.exit')
  if (!exit) return null
  const printed = own.findLast((event) => event.kind === 'stderr')?.text ?? ''
  const detail = exit.detail || printed.trim().split('\n').at(-1)
  return `${name} did not start: it exited with code ${exit.code}${detail ? `: ${detail}` : ''}`
}
