import { compare, explain, satisfies, validRange } from '@renovatebot/pep440'

/**
 * Whether a version satisfies a specifier. Named pre-releases are allowed. A stand-in of the sandbox has no version and
 * satisfies any specifier.
 */
export const satisfiesSpecifier = (version: string, specifier: string): boolean =>
  specifier === '' || version === '' || satisfies(version, specifier, { prereleases: true })

/** The specifier that all of these amount to. */
export const combineSpecifiers = (specifiers: readonly (string | undefined)[]): string =>
  [...new Set(specifiers)].filter(Boolean).join(',')

/** Whether a specifier names a single version. */
export const isExact = (specifier: string): boolean => /(^|,)===?[^,*]+(,|$)/.test(specifier)

/** Higher than any number in a real version. */
const LAST = 99_999

/** The highest version that a specifier allows, whether or not it exists: 1.4.99999 for `<1.5` and for `==1.4.*`. */
export function computeHighestAllowed(specifier: string): string {
  const bounds = [...specifier.matchAll(/(<=?|===?|~=)([^,]+)/g)].flatMap(([, sign, written]) => {
    const release = explain(written!.replace('.*', ''))?.release
    if (release === undefined) return []
    if (sign === '~=') return [[...release.slice(0, -1), LAST].join('.')]
    if (sign !== '<') return [(written!.endsWith('*') ? [...release, LAST] : release).join('.')]
    const last = release.findLastIndex((step) => step > 0)
    return [last < 0 ? '0' : [...release.slice(0, last), release[last]! - 1, LAST].join('.')]
  })
  return bounds.sort(compare)[0] ?? String(LAST)
}

/** The specifier for the versions before this one's series: `<3.1` for 3.1.2. */
export const formatEarlierSeriesSpecifier = (version: string): string =>
  `<${explain(version)?.release.slice(0, 2).join('.') ?? 0}`

/** Adds an upper limit to a specifier, unless that asks for a later version. */
export function withLimit(specifier: string, limit: string | undefined): string {
  const lowest = [...specifier.matchAll(/(?:[>=~]=|>|===)([^,]+)/g)].map(([, version]) => version!.replace('.*', ''))
  return limit === undefined || lowest.some((version) => !satisfiesSpecifier(version, limit))
    ? specifier
    : combineSpecifiers([specifier, limit])
}

/** Repairs what only older tools accepted in a package's metadata: `>=1.9.*`, and `>dev`, which means any version. */
export const repairSpecifier = (specifier: string): string =>
  specifier
    .split(',')
    .map((clause) => clause.replace(/^([<>].*)\.\*$/, '$1'))
    .filter((clause) => validRange(clause))
    .join(',')
