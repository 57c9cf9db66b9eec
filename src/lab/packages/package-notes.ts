import type { PackageProblem, SubstitutedPackage } from '../../contract/packages.ts'
import { groupBy } from '../../lib/group-by.ts'
import { USE_SANDBOX, type DeclaredPackages } from './declared-packages.ts'
import { isCompatible } from './version-compatibility.ts'
import type { Distribution, Resolution, Substitution } from './resolve.ts'

/** The most versions that one line names. */
const MAX_NAMED = 8

/** The lines of a project's package lists that have no effect, each with the reason and the way out. */
export const listRequirementProblems = (
  { unread }: DeclaredPackages,
  { lacking }: Pick<Resolution<Distribution>, 'lacking'>,
): PackageProblem[] => [
  ...unread.map(({ place, message }) => ({ ...place, message: `${message}.` })),
  ...lacking.map(({ requirement, place, by, reason, instead }) => {
    const who = by === '' ? requirement.name : `${requirement.name}, which ${by} asks for,`
    return { ...place, message: `${who} ${reason}.${instead === '' ? '' : ` ${instead}.`}` }
  }),
]

/** The reason for a package that the page can install as soon as it is asked to. */
export const NOT_INSTALLED = 'is not installed'

/** The packages of a project that run in another version than it asks for, each with the reason and the way out. */
export function listSubstitutedPackages({ others, pending }: Resolution<Distribution>): SubstitutedPackage[] {
  const [waiting] = pending
  return others.map(({ requirement: { name, specifier }, version, place, by, reason }) => {
    const why = reason || (waiting ? `${waiting.requirement.name} ${waiting.reason}` : 'its version is fixed here')
    const asked = `${name}${specifier}${by === '' ? '' : ` (for ${by})`}`
    return {
      ...place,
      name,
      specifier,
      version,
      isHarmless: isCompatible(name),
      message: `${name} ${version} runs instead of ${asked}, because ${why}.`,
      wayOut: `If that matters, make the project work with ${name} ${version}, or run it with Docker.`,
    }
  })
}

/** Notes for the user about the packages of a project, in a line each. */
export function buildPackageNotes(declared: DeclaredPackages, resolution: Resolution<Distribution>): string[] {
  const { others, pending } = resolution
  const [waiting] = pending.filter(({ reason }) => reason !== NOT_INSTALLED)
  const explained = new Set(
    others.flatMap(({ requirement: { name }, reason }) => (reason && !isCompatible(name) ? name : [])),
  )
  return [
    ...[
      ...listRequirementProblems(declared, resolution),
      ...listSubstitutedPackages(resolution).filter(({ name }) => explained.has(name)),
    ].map(({ file, line, message }) => `${file}:${line}: ${message}`),
    ...(waiting
      ? [
          `${waiting.place.file}:${waiting.place.line}: ${waiting.requirement.name} ${waiting.reason}. So the sandbox's versions run. ` +
            `To use them without asking the index, add the line \`${USE_SANDBOX}\`.`,
        ]
      : []),
    ...[
      ...groupBy(
        others.filter(({ requirement }) => !explained.has(requirement.name)),
        ({ place }) => place.file,
      ),
    ].map(([file, all]) =>
      all[0]!.reason === ''
        ? `${file}: the sandbox has its packages in one version each. These run: ${listOf(all)}.`
        : `${file}: these run in the sandbox's version, which serves as well: ${listOf(all)}.`,
    ),
  ]
}

function listOf(all: readonly Substitution[]): string {
  const named = all
    .slice(0, MAX_NAMED)
    .map(
      ({ requirement: { name, specifier }, version, by }) =>
        `${name} ${version} (${by === '' ? '' : `${by}: `}${specifier})`,
    )
  const more = `, and ${all.length - MAX_NAMED} more, which \`pip install -r\` in \`faultline exec\` names`
  return named.join(', ') + (all.length > MAX_NAMED ? more : '')
}
