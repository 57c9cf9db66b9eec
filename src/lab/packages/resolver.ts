import { CRYPTOGRAPHY, findPack } from '../../contract/packs.ts'
import { groupBy } from '../../lib/group-by.ts'
import { COMPILED_PACKAGE_ALTERNATIVES, VERSION_CEILINGS, ONLY_NEWEST } from './alternatives.ts'
import { isDistribution, type ResolutionCache, type Refusal, type PackageQuery } from './resolution-cache.ts'
import { prefersSandbox, type DeclaredPackages } from './declared-packages.ts'
import { collectDemands, type RequirementOrigin, type Demand, type Distribution } from './demands.ts'
import { isCompatible, getVersionConstraints, findIncompatibility } from './version-compatibility.ts'
import { compareStandIns } from './stand-in-versions.ts'
import type { Resolution, Substitution } from './resolution.ts'
import { combineSpecifiers, formatEarlierSeriesSpecifier, satisfiesSpecifier, isExact, withLimit } from './versions.ts'

export interface PackageSources<T extends Distribution> {
  inSandbox(name: string): Distribution | undefined
  answers: ResolutionCache<T>
}

interface Choice<T> {
  origin: 'sandbox' | 'pack' | 'source' | 'nowhere'
  distribution?: Distribution
  /** The same, unless it is the sandbox's or a pack. */
  package?: T
  /** Why the required version does not run, as a clause. */
  reason?: string
  refusal?: Refusal
}

/** How many earlier series of a package are tried, so that it accepts a version that the project pins. */
const MAX_BACKTRACK_STEPS = 4
/** Far more than any real list needs. Requirements that chase each other in a circle end here. */
const MAX_ROUNDS = 300

/**
 * Chooses a version of each package, round by round, until the choices agree. A package of the sandbox runs in the
 * sandbox's version if that fits. If the required version cannot run, or conflicts with another, the sandbox's is kept,
 * and so are those of the packages that cannot work with it.
 */
export class Resolver<T extends Distribution> {
  readonly #declared: DeclaredPackages
  readonly #supply: PackageSources<T>
  /** The packages that stay in the sandbox's version after a conflict or a refusal, with the reason; null if all of them stay. */
  readonly #kept: Map<string, string> | null
  /** The limits with which earlier versions of a package have been tried. */
  readonly #stepsBack = new Map<string, string[]>()
  #choices = new Map<string, Choice<T>>()
  #demands: Demand[] = []

  /** Adds to `kept`. */
  constructor(declared: DeclaredPackages, supply: PackageSources<T>, kept: Map<string, string> | null) {
    this.#declared = declared
    this.#supply = supply
    this.#kept = kept
  }

  async run(): Promise<Resolution<T>> {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      if (await this.#chooseAll()) continue
      if (this.#kept === null || this.#pending().length > 0 || !this.#settleConflict(this.#kept)) break
      this.#choices = new Map()
    }
    for (const [name, { origin, reason, refusal }] of this.#choices)
      if (origin === 'sandbox' && refusal && !refusal.published) this.#kept?.set(name, reason!)
    return this.#resolution()
  }

  /** Returns whether any choice has changed. */
  async #chooseAll(): Promise<boolean> {
    const before = this.#choices
    this.#demands = collectDemands(this.#declared, {
      chosen: (name) => before.get(name)?.distribution,
      inSandbox: this.#supply.inSandbox,
      withInternal:
        this.#kept !== null &&
        (this.#declared.constraints.size > 0 || [...before.keys()].some((name) => this.#isReplaced(name))),
    })
    const byName = [...groupBy(this.#demands, ({ requirement }) => requirement.name)]
    const limits = [...before.values()].flatMap(({ package: one }) =>
      one ? getVersionConstraints(one.name, one.version) : [],
    )
    for (;;) {
      const results = byName.map(([name, demands]) => {
        const own = limits.flatMap(([limited, specifier]) => (limited === name ? [specifier] : []))
        return [name, this.#choose(name, demands, own)] as const
      })
      const wanted = results.flatMap(([, result]) => ('origin' in result ? [] : [result]))
      if (wanted.length === 0) {
        this.#choices = new Map(results as (readonly [string, Choice<T>])[])
        return [...this.#choices].some(
          ([name, { distribution }]) => !before.has(name) || before.get(name)!.distribution !== distribution,
        )
      }
      await this.#supply.answers.ask(wanted)
    }
  }

  /** Returns what to ask the source for, if the choice depends on that. */
  #choose(name: string, demands: readonly Demand[], limits: readonly string[]): Choice<T> | PackageQuery {
    const pack = findPack(name)
    if (pack)
      return {
        origin: 'pack',
        distribution: pack,
        reason: pack === CRYPTOGRAPHY ? 'a lab has a stand-in for it' : 'it is compiled',
      }
    const own = this.#supply.inSandbox(name)
    const required = this.#isOnlyNewest(name)
      ? ''
      : combineSpecifiers([
          this.#declared.constraints.get(name),
          ...demands.map(({ requirement, isInternal }) => (isInternal ? '' : requirement.specifier)),
        ])
    const pinned = this.#pinOf(name)
    // Each attempt asks for less than the one before it.
    const attempts =
      this.#kept === null || isExact(pinned)
        ? [own ? pinned : required]
        : [
            [...limits, ...(this.#stepsBack.get(name) ?? [])].reduce(withLimit, required),
            required,
            ...(own ? [pinned] : []),
          ]
    if (own) return this.#chooseInsteadOf(own, attempts)
    if (COMPILED_PACKAGE_ALTERNATIVES.has(name)) return { origin: 'nowhere' }
    let refusal: Refusal | undefined
    for (const specifier of attempts) {
      const wanted = { name, specifier: withLimit(specifier, VERSION_CEILINGS.get(name)) }
      const answer = this.#supply.answers.get(wanted)
      if (answer === undefined) return wanted
      const why = this.#isOnlyNewest(name) && { reason: "earlier versions do not fit the sandbox's FastAPI" }
      if (isDistribution(answer)) return { origin: 'source', distribution: answer, package: answer, ...why }
      refusal = answer
      if (answer.isTemporary) break
    }
    return { origin: 'nowhere', refusal: refusal! }
  }

  #chooseInsteadOf(own: Distribution, attempts: readonly string[]): Choice<T> | PackageQuery {
    const { name } = own
    const ours = { origin: 'sandbox', distribution: own } as const
    const kept = this.#whyKept(name)
    if (kept !== undefined) return { ...ours, reason: kept }
    let why: { reason?: string; refusal?: Refusal } = {}
    for (const specifier of attempts) {
      if (satisfiesSpecifier(own.version, specifier)) break
      const known = findIncompatibility(name, specifier)
      why = known ? { reason: known.reason } : {}
      if (known && known.nearest === undefined) continue
      const wanted = { name, specifier: known?.nearest ?? specifier }
      const answer = this.#supply.answers.get(wanted)
      if (answer === undefined) return wanted
      if (isDistribution(answer)) return { origin: 'source', distribution: answer, package: answer, ...why }
      why = { reason: `${name}${answer.published ? '' : wanted.specifier} ${answer.reason}`, refusal: answer }
      if (answer.isTemporary) break
    }
    return { ...ours, ...why }
  }

  #whyKept(name: string): string | undefined {
    if (this.#kept === null) return ''
    const place = prefersSandbox(this.#declared, name)
    return place ? `${place.file}:${place.line} asks for the sandbox's version` : this.#kept.get(name)
  }

  /** What the project itself says about a package's version. */
  #pinOf(name: string): string {
    const { asked, constraints } = this.#declared
    return combineSpecifiers([...asked.map((one) => (one.name === name ? one.specifier : '')), constraints.get(name)])
  }

  #isOnlyNewest(name: string): boolean {
    if (!ONLY_NEWEST.has(name)) return false
    const pinned = this.#pinOf('fastapi')
    const isOurs =
      satisfiesSpecifier(this.#supply.inSandbox('fastapi')?.version ?? '', pinned) ||
      findIncompatibility('fastapi', pinned)
    return Boolean(isOurs) || this.#whyKept('fastapi') !== undefined
  }

  #isReplaced(name: string): boolean {
    return this.#choices.get(name)?.origin === 'source' && this.#supply.inSandbox(name) !== undefined
  }

  /** Finds a requirement that a replacement breaks, or that breaks one, and changes a choice. Returns false if none is left. */
  #settleConflict(kept: Map<string, string>): boolean {
    for (const { requirement, parent, isExtra } of this.#demands) {
      const { name, specifier } = requirement
      const { origin, distribution, refusal } = this.#choices.get(name)!
      if (parent === '' || (distribution && satisfiesSpecifier(distribution.version, specifier))) continue
      const dependant = this.#choices.get(parent)!
      const asking = `${parent} ${dependant.distribution!.version} needs ${name}${specifier}`
      if (this.#isReplaced(name)) {
        // The project has chosen both versions, as pip allowed before 20.3.
        if (dependant.origin === 'source' && isExact(this.#pinOf(parent)) && isExact(this.#pinOf(name))) continue
        if (this.#stepBack(dependant.distribution!)) return true
        this.#stepsBack.clear()
        kept.set(name, asking)
        return true
      }
      if (this.#isReplaced(parent) && !isExtra && !isCompatible(name) && origin !== 'pack' && origin !== 'source') {
        const instead = distribution ? `but ${distribution.version} runs here` : `which ${refusal?.reason ?? COMPILED}`
        kept.set(parent, `${asking}, ${instead}`)
        return true
      }
    }
    return false
  }

  /** Tries the series before a package's present version. Returns false if there is no point in that. */
  #stepBack({ name, version }: Distribution): boolean {
    const steps = this.#stepsBack.get(name) ?? []
    const limit = formatEarlierSeriesSpecifier(version)
    const isFree = !isExact(this.#pinOf(name)) && !this.#isOnlyNewest(name)
    if (!isFree || steps.includes(limit) || steps.length === MAX_BACKTRACK_STEPS) return false
    this.#stepsBack.set(name, [...steps, limit])
    return true
  }

  #pending(): Resolution<T>['pending'] {
    return firstOfEach(
      this.#demands.flatMap((demand) => {
        const { name } = demand.requirement
        const { origin, refusal } = this.#choices.get(name)!
        const matters = origin === 'sandbox' || this.#isReplaced(demand.parent) || this.#stepsBack.has(name)
        return refusal?.isTemporary && matters ? [{ ...askingOf(demand), reason: refusal.reason }] : []
      }),
    )
  }

  /** Only the project's own lines count, because the lab adds limits of its own to what it asks for. */
  #blame(name: string): Pick<Substitution, 'isUnpublished' | 'isTemporary'> {
    const { published, isTemporary } = this.#choices.get(name)!.refusal ?? {}
    const isAsked = this.#declared.asked.some((one) => one.name === name)
    const isUnpublished = isAsked && published?.every((version) => !satisfiesSpecifier(version, this.#pinOf(name)))
    return isUnpublished ? { isUnpublished } : isTemporary ? { isTemporary } : {}
  }

  #resolution(): Resolution<T> {
    const packages = [...this.#choices.values()].flatMap((choice) => choice.package ?? [])
    const others = this.#demands.flatMap((demand) => {
      const { name, specifier: stated } = demand.requirement
      const { origin, distribution, reason } = this.#choices.get(name)!
      const locked = this.#kept === null || demand.parent === '' ? '' : this.#declared.constraints.get(name)
      const specifier = combineSpecifiers([demand.isInternal ? '' : stated, locked])
      if (!distribution || satisfiesSpecifier(distribution.version, specifier) || (origin === 'source' && !reason))
        return []
      return {
        ...askingOf(demand),
        requirement: { ...demand.requirement, specifier },
        ...this.#blame(name),
        version: distribution.version,
        reason: this.#kept === null ? '' : (reason ?? 'no version fits all that ask for it'),
      }
    })
    const lacking = this.#demands.flatMap((demand) => {
      const { origin, refusal } = this.#choices.get(demand.requirement.name)!
      const instead = COMPILED_PACKAGE_ALTERNATIVES.get(demand.requirement.name) ?? ''
      return origin === 'nowhere'
        ? [
            {
              ...askingOf(demand),
              ...this.#blame(demand.requirement.name),
              reason: refusal?.reason ?? COMPILED,
              instead,
            },
          ]
        : []
    })
    const passlib = this.#choices.get('passlib')?.distribution?.version
    const standIns = this.#kept === null ? { others: [] } : compareStandIns(this.#declared, this.#demands, passlib)
    return {
      ...standIns,
      packages,
      replacing: packages.filter(({ name }) => this.#isReplaced(name)),
      needed: [...this.#choices.keys()],
      packs: firstOfEach(this.#demands.filter(({ requirement }) => findPack(requirement.name))).map(askingOf),
      others: firstOfEach([...others, ...standIns.others]),
      lacking: firstOfEach(lacking),
      pending: this.#pending(),
    }
  }
}

const COMPILED = 'cannot run here: it is compiled for other machines'

const askingOf = ({ requirement, place, by }: Demand): RequirementOrigin => ({ requirement, place, by })

const firstOfEach = <A extends RequirementOrigin>(all: readonly A[]): A[] =>
  [...groupBy(all, ({ requirement }) => requirement.name).values()].map(([first]) => first!)
