import { asMap, createField, reportField, type Field } from '../yaml/fields.ts'
import { getParentFolder } from '../paths.ts'
import { formatCodeList, findClosestName, createProblems } from '../problems.ts'
import { hasLabFile, type LabFiles } from '../compose/compose-files.ts'
import { readText } from '../read-text.ts'
import { readTree } from '../yaml/tree.ts'
import { markAccepted } from '../yaml/unread.ts'
import type { Volume } from '../compose/volumes.ts'

/**
 * What surrounds a simulated server that reads a file: its command, what is mounted into it, and the texts that
 * Compose's `configs` give it.
 */
export interface Container {
  /** As the Compose file writes it, with its tag. */
  image?: string | undefined
  command: readonly string[]
  volumes: readonly Volume[]
  given: Readonly<Record<string, string>>
  files: LabFiles
}

/** The value of an option of its command: --NAME VALUE or --NAME=VALUE. */
export const getCommandOption = ({ command }: Pick<Container, 'command'>, name: string): string | undefined =>
  command.flatMap((word, i) =>
    word === `--${name}` ? [command[i + 1]] : word.startsWith(`--${name}=`) ? [word.slice(name.length + 3)] : [],
  )[0]

export type SettingsFile = { name: string; text: string } | { name: string; files: LabFiles }

/** A file of the container: one of the project's that is mounted there, or a config's text. */
export function fileAt(path: string, { volumes, given, files }: Container): SettingsFile | null {
  if (Object.hasOwn(given, path)) return { name: path, text: given[path]! }
  for (const { name, target, file } of volumes) {
    const source = file
      ? path === target
        ? name
        : ''
      : path.startsWith(`${target}/`)
        ? `${name}${path.slice(target.length)}`
        : ''
    const inWorkspace = source.replace(/^\.\//, '')
    if (source.startsWith('./') && hasLabFile(files, inWorkspace)) return { name: inWorkspace, files }
  }
  return null
}

/**
 * The file's content as the value of a field without a name; null, with the reason reported, where it is no YAML.
 * `change`: what is done to the text first.
 */
export function readSettings(
  file: SettingsFile,
  service: Field,
  change = (text: string): string => text,
): Field | null {
  const problems = {
    ...createProblems(file.name, service.problems.list),
    uses: service.problems.uses,
    notes: service.problems.notes,
  }
  const value = readTree(
    change('text' in file ? file.text : (readText(file.files, file.name, problems) ?? '')),
    problems,
    null,
  )
  return value && { key: '', line: 1, from: { file: file.name, base: getParentFolder(file.name) }, value, problems }
}

/** Whether nothing, or only a comment, follows the key. */
export const isEmpty = ({ value }: Pick<Field, 'value'>): boolean => value.kind === 'scalar' && value.value === null

/**
 * The settings in a map by their names. Those `without` an effect in a lab get a note, and unknown ones are reported. As
 * in the real servers, an empty key counts as absent, unless it is among `keptEmpty`. `server`: its name in messages.
 */
export function readServerSettings(
  server: string,
  field: Field,
  example: string,
  names: readonly string[],
  without: readonly string[] = [],
  keptEmpty: readonly string[] = [],
): Map<string, Field> {
  const settings = new Map<string, Field>()
  if (field.key === '' && isEmpty(field)) return settings
  for (const [name, entry] of asMap(field, example)?.entries ?? []) {
    const one = createField(field.key, name, entry, field.problems)
    if (names.includes(name)) {
      if (!isEmpty(entry) || keptEmpty.includes(name)) settings.set(name, markAccepted(one))
      continue
    }
    const near = findClosestName(name, [...names])
    if (without.includes(name) || (isEmpty(entry) && !near)) markAccepted(one)
    else
      reportField(
        one,
        `${server} does not support \`${name}\``,
        `${near ? `Did you mean \`${near}\`?` : 'Remove it.'} Supported here: ${formatCodeList(names)}.`,
      )
  }
  return settings
}
