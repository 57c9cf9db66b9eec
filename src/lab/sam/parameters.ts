import { parse } from 'smol-toml'
import { getParentFolder, resolvePath } from '../paths.ts'
import type { Source } from '../problems.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readText } from '../read-text.ts'
import type { Entry, Tree } from '../yaml/tree.ts'
import type { Problems } from '../problems.ts'
import type { UnresolvedName } from './intrinsics.ts'

export type Parameters = ReadonlyMap<string, Tree | UnresolvedName>

/** The values of a template's parameters: those that `samconfig.toml` gives them, or else their defaults. */
export function readParameters(
  declared: Entry | undefined,
  files: LabFiles,
  template: string,
  problems: Problems,
): Parameters {
  if (declared?.value.kind !== 'map') return new Map()
  const given = overridesIn(files, template, problems)
  return new Map(
    [...declared.value.entries].map(([name, { line, from, value }]): [string, Tree | UnresolvedName] => {
      const [type, byDefault] =
        value.kind === 'map' ? [value.entries.get('Type')?.value, value.entries.get('Default')?.value] : []
      const text: Tree | undefined = given.has(name)
        ? { kind: 'scalar', line, from, value: given.get(name)! }
        : byDefault
      if (text === undefined)
        return [
          name,
          {
            message: `the parameter \`${name}\` has no value`,
            help: `Give it a Default in \`Parameters\`, or a value in samconfig.toml: parameter_overrides = "${name}=..."`,
          },
        ]
      const isList = type?.kind === 'scalar' && /^(CommaDelimitedList|List<)/.test(String(type.value))
      return [name, isList ? split(text, { line, from }) : text]
    }),
  )
}

function split(tree: Tree, at: { line: number; from: Source }): Tree {
  const text = tree.kind === 'scalar' ? String(tree.value ?? '') : ''
  return { kind: 'list', ...at, items: text.split(',').map((item) => ({ kind: 'scalar', ...at, value: item.trim() })) }
}

type Table = Record<string, unknown>

/** The commands of `sam` whose settings count: later ones take precedence. */
const COMMANDS = ['global', 'deploy', 'local_start_api']

/**
 * Source: https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-sam-cli-config.html
 */
function overridesIn(files: LabFiles, template: string, problems: Problems): Map<string, string> {
  const path = resolvePath(getParentFolder(template), 'samconfig.toml')!
  const text = readText(files, path, problems)
  if (text === undefined) return new Map()
  let config: Table
  try {
    config = parse(text)
  } catch (error) {
    const { line = 1, message } = error as { line?: number; message: string }
    problems.add(
      { line, from: { file: path, base: '' } },
      '',
      `not valid TOML: ${message.split('\n')[0]}`,
      "Correct this line: samconfig.toml gives the template's parameters their values.",
    )
    return new Map()
  }
  const within = (table: unknown, key: string): unknown =>
    typeof table === 'object' && table !== null ? (table as Table)[key] : undefined
  return new Map(
    COMMANDS.flatMap((command) =>
      readOverrides(within(within(within(config['default'], command), 'parameters'), 'parameter_overrides')),
    ),
  )
}

/** `Stage=dev Name="two words"`, `ParameterKey=Stage,ParameterValue=dev`, or a list of such texts. */
function readOverrides(value: unknown): [string, string][] {
  const text = Array.isArray(value) ? value.join(' ') : typeof value === 'string' ? value : ''
  const words = text.replace(/ParameterKey=([^,\s]+),ParameterValue=/g, '$1=')
  return [...words.matchAll(/(\w+)=("(?:[^"\\]|\\.)*"|'[^']*'|\S*)/g)].map(([, name, written]) => [
    name!,
    written!.replace(/^(["'])(.*)\1$/, '$2').replace(/\\(.)/g, '$1'),
  ])
}
