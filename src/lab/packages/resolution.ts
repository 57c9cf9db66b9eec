import type { RequirementOrigin, Distribution } from './demands.ts'

/** Why a package is not there as required, if that is no limit of the lab. */
interface Blame {
  /** The project asks for a version that the index does not have for any machine. */
  isUnpublished?: true
  /** The index was not reached. */
  isTemporary?: true
}

/** A package that runs in another version than the required one. */
export interface Substitution extends RequirementOrigin, Blame {
  version: string
  /** A clause to follow "because"; '' where versions are fixed, as in a lesson. */
  reason: string
}

export interface Resolution<T extends Distribution> {
  /** Packages of a service besides those of the sandbox, or in their place. */
  packages: T[]
  /** Those of `packages` that take the place of the sandbox's version. */
  replacing: T[]
  /** The names of all packages that the service needs, including the sandbox's. */
  needed: string[]
  /** The packs among them, with the first line that leads to each. */
  packs: RequirementOrigin[]
  others: Substitution[]
  /** The release of bcrypt that its stand-in follows, if a project asks for that package. */
  bcrypt?: string
  /** Packages that cannot run here or cannot be found. */
  lacking: (RequirementOrigin & Blame & { reason: string; instead: string })[]
  /** Other versions of the sandbox's packages that cannot be had for now. Until they can, none is replaced. */
  pending: (RequirementOrigin & { reason: string })[]
}
