import type { Distribution } from './demands.ts'
import { satisfiesSpecifier } from './versions.ts'

export interface PackageQuery {
  name: string
  specifier: string
}

/** Why a package cannot be used. The text follows the package's name: "cannot run here: ..." */
export interface Refusal {
  reason: string
  /** Whether another attempt may succeed: the index was not reached, or the page has not been asked to install. */
  isTemporary?: boolean
  /** All versions that the index has, for any machine. Set only if none of them fits. */
  published?: readonly string[]
}

/** A source of packages that the sandbox does not have. */
export interface Source<T extends Distribution> {
  /** Returns the best version of each package that can run here. */
  find(wanted: readonly PackageQuery[]): Promise<Map<string, T | Refusal>>
}

export const isDistribution = <T extends Distribution>(found: T | Refusal | undefined): found is T =>
  found !== undefined && 'version' in found

/** What a source has answered so far, so that it is asked as little as possible. */
export class ResolutionCache<T extends Distribution> {
  readonly #source: Source<T>
  readonly #known = new Map<string, { specifier: string; answer: T | Refusal }[]>()

  constructor(source: Source<T>) {
    this.#source = source
  }

  /** Returns undefined if the source has to be asked. A refusal also holds for every narrower specifier. */
  get({ name, specifier }: PackageQuery): T | Refusal | undefined {
    const parts = ['', ...specifier.split(',')]
    return this.#known
      .get(name)
      ?.find(({ specifier: asked, answer }) =>
        isDistribution(answer)
          ? asked === specifier || satisfiesSpecifier(answer.version, specifier)
          : asked.split(',').every((part) => parts.includes(part)),
      )?.answer
  }

  async ask(wanted: readonly PackageQuery[]): Promise<void> {
    const found = await this.#source.find(wanted)
    for (const { name, specifier } of wanted) {
      const answer = found.get(name) ?? { reason: 'is not available' }
      this.#known.set(name, [...(this.#known.get(name) ?? []), { specifier, answer }])
    }
  }
}
