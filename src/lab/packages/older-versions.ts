import { compare, valid } from '@renovatebot/pep440'
import type { DeclaredPackages } from './declared-packages.ts'
import { evaluateMarker } from './markers.ts'
import { readRequirement } from './requirement.ts'
import type { Resolution, Distribution } from './resolve.ts'

/**
 * Calls that libraries no longer support since a version. python/faultline/patches/older_versions.py still supports
 * them for programs that need an earlier one.
 */
const CHANGED: readonly [name: string, version: string, what: string][] = [
  ['fastapi', '0.129', 'fastapi'],
  ['starlette', '1.0', 'starlette'],
  ['pydantic', '2.0', 'pydantic'],
  ['httpx', '0.28', 'httpx'],
  ['click', '8.0', 'click'],
  ['sqlalchemy', '2.0', 'sqlalchemy'],
  ['fastapi', '0.100', 'pydantic'],
  ['fastapi', '0.71', 'starlette.graphql'],
  ['starlette', '0.17', 'starlette.graphql'],
]

/** The earlier versions for which a project was written. */
export function listOlderVersions({ others }: Resolution<Distribution>): string[] {
  const wanted = others
    .filter(({ by }) => by === '')
    .flatMap(({ requirement: { name, specifier }, version: running }) =>
      CHANGED.filter(
        ([one, version]) => one === name && isBefore(specifier, version) && compare(running, version) >= 0,
      ),
    )
  return [...new Set(wanted.map(([, , what]) => what))]
}

const SETUPTOOLS = 'setuptools'

/** Names setuptools if a service has it. It is skipped as a tool, but programs get `distutils` and `pkg_resources` from it. */
export const detectSetuptools = ({ asked }: DeclaredPackages, { packages }: Resolution<Distribution>): string[] =>
  asked.some(({ name }) => name === SETUPTOOLS) || packages.some(({ requires }) => requires.some(isSetuptools))
    ? [SETUPTOOLS]
    : []

function isSetuptools(text: string): boolean {
  const requirement = text.startsWith(SETUPTOOLS) ? readRequirement(text) : null
  return requirement?.name === SETUPTOOLS && evaluateMarker(requirement.marker)
}

/** Whether a specifier has an upper bound that lies before a version. */
const isBefore = (specifier: string, changed: string): boolean =>
  [...specifier.matchAll(/(<(?!=)|<=|===?|~=)([^,]+)/g)].some(([, sign, written]) => {
    const version = written!.replace('.*', '')
    return valid(version) !== null && compare(version, changed) < (sign === '<' ? 1 : 0)
  })
