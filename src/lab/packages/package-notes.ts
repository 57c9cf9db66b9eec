import type { PackageProblem } from '../../contract/packages.ts'
import type { Declared } from './declared.ts'
import type { Distribution, Resolution } from './resolve.ts'

/** The most versions that one line names. */
const MAX_NAMED = 8

/** The lines of a project's package lists that have no effect, each with the reason and the way out. */
export const problemsIn = (
  { unread }: Declared,
  { lacking }: Pick<Resolution<Distribution>, 'lacking'>,
): PackageProblem[] => [
  ...unread.map(({ place, message }) => ({ ...place, message: `${message}.` })),
  ...lacking.map(({ requirement, place, by, reason, instead }) => {
    const who = by === '' ? requirement.name : `${requirement.name}, which ${by} asks for,`
    return { ...place, message: `${who} ${reason}.${instead === '' ? '' : ` ${instead}.`}` }
  }),
]

/** Notes for the user about the packages of a project, in a line each. */
export function tell(declared: Declared, resolution: Resolution<Distribution>): string[] {
  const { others } = resolution
  return [
    ...problemsIn(declared, resolution).map(({ file, line, message }) => `${file}:${line}: ${message}`),
    ...[...new Set(others.map(({ place }) => place.file))].map((file) => {
      const all = others.filter(({ place }) => place.file === file)
      const named = all
        .slice(0, MAX_NAMED)
        .map(
          ({ requirement: { name, specifier }, version, by }) =>
            `${name} ${version} (${by === '' ? '' : `${by}: `}${specifier})`,
        )
      const more =
        all.length > MAX_NAMED
          ? `, and ${all.length - MAX_NAMED} more, which \`pip install -r\` in \`faultline exec\` names`
          : ''
      return `${file}: the sandbox has its packages in one version each. These run: ${named.join(', ')}${more}.`
    }),
  ]
}
