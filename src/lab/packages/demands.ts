import { ONLY_IF_NAMED, UNNEEDED_BY, UNNEEDED_PACKAGES, TOOLS } from './alternatives.ts'
import type { DeclaredPackages } from './declared-packages.ts'
import { evaluateMarker } from './markers.ts'
import { readRequirement, type RequirementLocation, type Requirement } from './requirement.ts'
import { combineSpecifiers, repairSpecifier } from './versions.ts'

/** One version of a package. `requires`: its own requirements, as in its METADATA. */
export interface Distribution {
  name: string
  version: string
  requires: readonly string[]
}

/** The origin of a requirement: a line of the project, or the package of that line (`by`), however indirectly. */
export interface RequirementOrigin {
  requirement: Requirement
  place: RequirementLocation
  by: string
}

export interface Demand extends RequirementOrigin {
  /** The package that states the requirement; '' for the project. */
  parent: string
  /** Whether the parent needs it only for an extra. */
  isExtra: boolean
  /** Whether one of the sandbox's packages needs another. That never makes a reason to fetch anything. */
  isInternal: boolean
}

export interface Graph {
  /** The version that has been chosen for a package so far. */
  chosen(name: string): Distribution | undefined
  inSandbox(name: string): Distribution | undefined
  /** Whether to follow what the sandbox's packages need of each other. It matters only once one may be replaced. */
  withInternal: boolean
}

/** Returns what a project and its chosen packages ask for, level by level. */
export function collectDemands({ asked, constraints }: DeclaredPackages, graph: Graph): Demand[] {
  const demands: Demand[] = asked
    .filter((one) => isNeeded(one, ''))
    .map(({ place, ...requirement }) => ({
      requirement: {
        ...requirement,
        specifier: combineSpecifiers([requirement.specifier, constraints.get(requirement.name)]),
      },
      place,
      by: '',
      parent: '',
      isExtra: false,
      isInternal: false,
    }))
  const followed = new Set<string>()
  // The loop also visits what it adds.
  for (const demand of demands) {
    const { name, extras } = demand.requirement
    const key = `${name}[${extras.join()}]`
    const distribution = graph.chosen(name)
    if (distribution === undefined || followed.has(key)) continue
    followed.add(key)
    demands.push(...follow(demand, distribution, graph).filter(({ requirement, by }) => isNeeded(requirement, by)))
  }
  return demands
}

const isNeeded = ({ name }: Requirement, by: string): boolean =>
  !TOOLS.has(name) && !UNNEEDED_PACKAGES.has(name) && (!ONLY_IF_NAMED.has(name) || by === '' || by === 'uvicorn-worker')

function follow(
  { requirement: { name, extras }, place, by }: Demand,
  distribution: Distribution,
  graph: Graph,
): Demand[] {
  const origin = { place, by: by === '' ? name : by, parent: name }
  const isOurs = distribution === graph.inSandbox(name)
  const requires = isOurs && extras.length === 0 && !graph.withInternal ? [] : distribution.requires
  return requires.flatMap((text): Demand[] => {
    const stated = readRequirement(text)
    if (stated === null || !evaluateMarker(stated.marker, extras) || UNNEEDED_BY.get(name)?.includes(stated.name))
      return []
    const requirement = { ...stated, specifier: repairSpecifier(stated.specifier) }
    const isExtra = !evaluateMarker(requirement.marker)
    if (!isOurs || isExtra) return [{ ...origin, requirement, isExtra, isInternal: false }]
    // The sandbox has everything that its own packages need. Only their extras can add something.
    return graph.withInternal && graph.inSandbox(requirement.name)
      ? [{ ...origin, requirement: { ...requirement, extras: [] }, isExtra, isInternal: true }]
      : []
  })
}
