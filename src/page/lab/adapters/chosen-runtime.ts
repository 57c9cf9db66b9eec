import type { SandboxRuntime } from '../../../contract/runtime.ts'
import { RuntimeUnavailable } from '../../../contract/runtime-unavailable.ts'
import type { Fallback } from '../stores/ports.ts'
import type { RuntimeChoice } from '../stores/runtime-choice.ts'

/**
 * Runs each piece of work in the place that is chosen at that moment. If that place is unavailable, the page tells the
 * learner why and does the work itself, with the same files (SPEC W2).
 */
export function chosenRuntime(
  choice: () => RuntimeChoice,
  runtimeAt: (place: RuntimeChoice) => SandboxRuntime,
  addressFor: (error: RuntimeUnavailable) => string,
  tell: (fallback: Fallback) => void,
): SandboxRuntime {
  const used = new Set<SandboxRuntime>()
  let preparing: SandboxRuntime | undefined
  async function either<T>(work: (runtime: SandboxRuntime) => Promise<T>): Promise<T> {
    const place = choice()
    used.add(runtimeAt(place))
    try {
      return await work(runtimeAt(place))
    } catch (error) {
      if (place === 'local' || !(error instanceof RuntimeUnavailable)) throw error
      tell({ place, detail: error.message, help: error.help, address: addressFor(error) })
      return work(runtimeAt('local'))
    }
  }
  return {
    warm: (onProgress) => either((runtime) => runtime.warm(onProgress)),
    start: (...given) => either((runtime) => runtime.start(...given)),
    check: (request, listener, world) => either((runtime) => runtime.check(request, listener, world)),
    prepareCheck(...given) {
      // The learner may have chosen another place since the last call.
      if (preparing !== runtimeAt(choice())) preparing?.prepareCheck?.(null)
      preparing = runtimeAt(choice())
      preparing.prepareCheck?.(...given)
    },
    // A search gives the same result in every place. This one needs no start of its own.
    bisect: (request, listener, world) => runtimeAt('local').bisect(request, listener, world),
    spareEngines: (...given) => runtimeAt('local').spareEngines!(...given),
    swarm: (...given) => runtimeAt('local').swarm!(...given),
    record: (...given) => runtimeAt('local').record!(...given),
    probe: (...given) => runtimeAt('local').probe!(...given),
    exec: (request, onOutput) => either((runtime) => runtime.exec(request, onOutput)),
    dispose() {
      for (const runtime of used) runtime.dispose()
    },
  }
}
