import { listProcessNames, type Lab } from '../../contract/lab.ts'
import type { ProcessFactory, ProcessSpec } from '../../contract/process.ts'
import { MemoryBudget } from '../../process/memory-budget.ts'
import type { ProcessLimits } from '../../process/pyodide-process.ts'
import { StepCache } from '../../process/step-cache.ts'

/** A place where services run separately from the kernel and the judge. Closing it removes everything in it. */
export interface Guests {
  /** `call`: answers the requests of its processes, if they may send any. */
  factory(limits: ProcessLimits, call?: (request: string) => Promise<string>): ProcessFactory
  close(): Promise<void>
}

/** The untrusted services of a check. They run elsewhere, and their results are cached for this check only. */
export class IsolatedServices {
  readonly #guests: Guests
  readonly #names: ReadonlySet<string>
  readonly #budget: MemoryBudget
  readonly #steps: StepCache

  constructor(guests: Guests, lab: Lab, names: readonly string[], budget = new MemoryBudget()) {
    this.#budget = budget
    this.#steps = new StepCache(budget)
    this.#guests = guests
    this.#names = new Set(lab.services.filter(({ name }) => names.includes(name)).flatMap(listProcessNames))
  }

  /** `own` creates all other processes. */
  beside(own: ProcessFactory, limits: ProcessLimits): ProcessFactory {
    return this.#split(own, this.#steps.wrap(this.#guests.factory(limits), ''))
  }

  /** The same for a single run, in which no step comes again. */
  besideOnce(own: ProcessFactory, limits: ProcessLimits): ProcessFactory {
    return this.#split(own, this.#guests.factory(limits))
  }

  #split(own: ProcessFactory, theirs: ProcessFactory): ProcessFactory {
    // Manifests choose the names of pods and what runs in them, so no pod can be trusted.
    const isTheirs = ({ name, inPod, environmentOf }: ProcessSpec): boolean =>
      inPod ?? this.#names.has(environmentOf ?? name)
    // A database runs none of the learner's Python, also if they have added it.
    return { create: (spec) => (isTheirs(spec) && spec.server === undefined ? theirs : own).create(spec) }
  }

  /** Creates the process of the learner's tests. */
  tests(limits: ProcessLimits, call: (request: string) => Promise<string>): ProcessFactory {
    return this.#guests.factory(limits, call)
  }

  close(): Promise<void> {
    this.#budget.remove(this.#steps)
    return this.#guests.close()
  }
}
