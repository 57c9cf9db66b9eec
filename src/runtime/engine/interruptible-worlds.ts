import type { World } from '../../kernel/index.ts'

/**
 * [G4] The worlds of a judge that may be dismissed at any time. From then on, running one of them throws. That can skip
 * the code that would have disposed of it, so those that are left are disposed of here.
 */
export class InterruptibleWorlds {
  readonly #isInterrupted: () => boolean
  readonly #open = new Set<World>()

  constructor(isInterrupted: () => boolean) {
    this.#isInterrupted = isInterrupted
  }

  add(create: () => World): World {
    this.#throwIfInterrupted()
    const world = create()
    const [runUntil, dispose] = [world.runUntil.bind(world), world.dispose.bind(world)]
    world.runUntil = async (t, budget = {}) => {
      const result = await runUntil(t, { ...budget, stop: () => this.#isInterrupted() || budget.stop?.() === true })
      this.#throwIfInterrupted()
      return result
    }
    world.dispose = () => {
      this.#open.delete(world)
      dispose()
    }
    this.#open.add(world)
    return world
  }

  dispose(): void {
    for (const world of this.#open) world.dispose()
  }

  #throwIfInterrupted(): void {
    if (this.#isInterrupted()) throw new Error('the check was interrupted')
  }
}
