import { contentSchema, FILES, type Schema } from './schema.ts'

/** Generates docs/teaching/REFERENCE.md, which lists each key of each file, from the schemas that read them. */
const cell = (text: string): string => text.replaceAll('|', '\\|').replaceAll('\n', ' ')

function kindOf(schema: Schema): string {
  if (schema.enum) return schema.enum.map((value) => `\`${String(value)}\``).join(', ')
  if (schema.items?.anyOf) return 'list of names or entries'
  if (schema.items) return `list of ${schema.items.properties ? 'entries' : `${kindOf(schema.items)}s`}`
  if (schema.$ref)
    return (
      {
        '#/$defs/fault': 'a [fault](CHECKS.md#faults)',
        '#/$defs/scope': '`from`, `to`, `toxicity`, `duration`, `mode`',
      }[schema.$ref] ?? 'map'
    )
  if (schema.type === 'object') return 'map'
  return { string: 'text', integer: 'whole number', number: 'number', boolean: 'yes or no' }[schema.type ?? ''] ?? 'any'
}

/** `listed`: the kinds of entry whose keys the table has already. A map of such entries does not repeat them. */
function rows(schema: Schema, before: string, listed = new Set<string>()): string[] {
  return Object.entries(schema.properties ?? {}).flatMap(([name, value]) => {
    const key = `${before}${name}`
    const need = schema.required?.includes(name)
      ? 'required'
      : value.default === undefined || JSON.stringify(value.default).length <= 2
        ? ''
        : `\`${JSON.stringify(value.default)}\` by default`
    const byName = typeof value.additionalProperties === 'object' ? value.additionalProperties : undefined
    const entry = [value.items, ...(value.items?.anyOf ?? [])].find((one) => one?.properties)
    if (entry) listed.add(JSON.stringify(entry))
    const inner = entry
      ? rows(entry, `${key}[].`, listed)
      : byName?.properties && !listed.has(JSON.stringify(byName))
        ? rows(byName, `${key}.NAME.`, listed)
        : rows(value, `${key}.`, listed)
    const row = `| \`${key}\` | ${cell([kindOf(value), need].filter((text) => text !== '').join('; '))} | ${cell(value.description ?? '')} |`
    return [row, ...inner]
  })
}

export function referencePage(): string {
  const defs = contentSchema()['$defs'] as Record<string, Schema>
  const sections = Object.entries(FILES).map(([name, { file }]) =>
    [
      `## ${name[0]!.toUpperCase()}${name.slice(1)}`,
      '',
      `\`${file}\``,
      '',
      '| key | type | meaning |',
      '|---|---|---|',
      ...rows(defs[name]!, ''),
    ].join('\n'),
  )
  return [
    '# The files of a course, key by key',
    '',
    'Generated from the schemas that read the files: `node tools/reference/write.ts`. [AUTHORING.md](AUTHORING.md) explains how to write a lesson.',
    '',
    'Every course site also serves these keys as a JSON Schema, `schema.json`. Editors complete a YAML file that begins with',
    '`# yaml-language-server: $schema=https://YOUR-SITE/schema.json`.',
    '',
    ...sections.flatMap((section) => [section, '']),
  ].join('\n')
}
