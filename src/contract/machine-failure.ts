/**
 * [G37] Failures of the computer that runs a lab. They must not become events of the lab, where they would be taken for
 * a crash of the learner's service. Only an error's message crosses threads, so its beginning is part of the protocol.
 */
const PREFIX = 'This is not caused by your code. '

export const isMachineFailure = (message: string): boolean => message.startsWith(PREFIX)

export const machineFailure = (reason: string): Error => new Error(PREFIX + reason)

export const outOfMemory = (): Error =>
  new Error(`${PREFIX}This computer has no memory left for the lab. Close other tabs and programs.`)

/** [K32] */
export const TOO_BUSY = `${PREFIX}This computer is too busy to run the lab. Close other programs, and try again.`

/** Returns the error to end the run with, if this one is the machine's; otherwise null. */
export function toMachineFailure(error: unknown): Error | null {
  if (!(error instanceof Error)) return null
  if (isMachineFailure(error.message)) return error
  // What V8, SpiderMonkey and JavaScriptCore say when the system refuses them memory.
  const isRefused = /out of memory|allocation failed|could not allocate|cannot allocate/i.test(error.message)
  return isRefused && (error instanceof RangeError || error.name === 'InternalError') ? outOfMemory() : null
}

export function rethrowMachineFailure(error: unknown): void {
  const failure = toMachineFailure(error)
  if (failure) throw failure
}

/** [K26] How a browser ran out of memory: it killed or discarded the tab, killed the sandbox, or refused it memory. */
export type MemoryLoss = 'tab' | 'discarded' | 'sandbox' | 'refused'
