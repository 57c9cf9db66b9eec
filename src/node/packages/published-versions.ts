import { compare, valid } from '@renovatebot/pep440'
import { normalisePackageName } from '../../lab/packages/requirement.ts'
import { satisfiesSpecifier, type PackageQuery, type Refusal } from '../../lab/packages/resolve.ts'

/** The package and the version of a wheel, and of a source archive. */
const WHEEL = /^([^-]+)-([^-]+)-.*\.(?:whl|egg)$/
const SOURCE = /^(.+?)-(\d.*?)\.(?:tar(?:\.\w+)?|tgz|zip)$/

/** Refuses a requirement that none of the index's files meets, on any machine; null if one does. */
export function findUnpublished({ name, specifier }: PackageQuery, files: readonly string[]): Refusal | null {
  const published = files
    .flatMap((file) => {
      const [, project = '', version = ''] = WHEEL.exec(file) ?? SOURCE.exec(file) ?? []
      return normalisePackageName(project) === name ? (valid(version) ?? []) : []
    })
    .sort(compare)
  if (published.some((version) => satisfiesSpecifier(version, specifier))) return null
  const reason =
    published.length === 0
      ? 'is not on the package index'
      : `has no version ${specifier}: the newest is ${published.at(-1)}`
  return { reason, published }
}
