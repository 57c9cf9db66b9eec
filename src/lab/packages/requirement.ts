/** A required package. Source: https://packaging.python.org/en/latest/specifications/dependency-specifiers/ */
export interface Requirement {
  /** Normalised as in the index: lower case and dashes. */
  name: string
  extras: string[]
  /** Such as ">=0.100,<1"; '' for any version. */
  specifier: string
  marker: string
  /** The URL of the package, if it does not come from the index. */
  url: string
}

/** The place of a requirement in a file of the project. */
export interface RequirementLocation {
  file: string
  line: number
}

export const normalisePackageName = (name: string): string => name.toLowerCase().replaceAll(/[-_.]+/g, '-')

const NAME = '(?<name>[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?)'
const EXTRAS = String.raw`(?:\s*\[(?<extras>[^\]]*)\])?`
const VERSION = String.raw`(?:~=|===?|!=|<=?|>=?)\s*[^\s,;()]+`
const FORM = new RegExp(
  String.raw`^${NAME}${EXTRAS}\s*(?:@\s*(?<url>\S+)|\(?\s*(?<specifier>${VERSION}(?:\s*,\s*${VERSION})*)?\s*,?\s*\)?)\s*(?:;\s*(?<marker>.+))?$`,
  's',
)

/** Returns null if the text is not a requirement. */
export function readRequirement(text: string): Requirement | null {
  // Whitespace between the parts is reduced to single spaces first, so that the pattern takes linear time.
  const found = FORM.exec(text.trim().replaceAll(/\s+/g, ' '))?.groups
  if (!found) return null
  const { name = '', extras = '', url = '', specifier = '', marker = '' } = found
  return {
    name: normalisePackageName(name),
    extras: extras
      .split(',')
      .map((extra) => normalisePackageName(extra.trim()))
      .filter((extra) => extra !== ''),
    specifier: specifier.replaceAll(/\s+/g, ''),
    marker: marker.trim(),
    url,
  }
}
