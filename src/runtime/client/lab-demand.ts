/** The pace is not judged by fewer checks than this, because the first ones also warm the engine up. */
const ENOUGH = 5

/** [G3] [K44] The time and memory that one lab has proved to need. */
export class LabDemand {
  /** The number of checks times seeds. */
  checkCount = 0
  /** [K45] Whether the running lab has had to lend its interpreters. */
  isCrowded = false
  #neededBytes = 0
  #finished = 0
  #ms = 0

  addCheck(ms: number): void {
    this.#finished++
    this.#ms += ms
  }

  addNeed(bytes: number): void {
    this.#neededBytes = Math.max(this.#neededBytes, bytes)
  }

  /** Estimates how long all the checks take, from those that have run. */
  get totalMs(): number {
    return (this.#ms / Math.max(this.#finished, Math.min(ENOUGH, this.checkCount), 1)) * this.checkCount
  }

  /** The most that an engine has needed for the checks. No estimate foresees the environments of functions. */
  get neededBytes(): number {
    return this.#neededBytes
  }
}
