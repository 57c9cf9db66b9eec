import type { Files } from '../../contract/files.ts'
import type { ExportInput } from './export-input.ts'

/** Adds to a README which files the learner wrote, which the lesson gave them, and which the download has added. */
export function appendFileAttribution(readme: string, { files, checks, own }: ExportInput, added: Files): string {
  if (own === undefined) return readme
  const given = Object.keys({ ...files, ...checks }).filter((path) => !own.includes(path))
  const section = `## Which files are yours

${own.length === 0 ? 'You have not written any yet.' : own.map((path) => `- \`${path}\``).join('\n')}

The lesson gave you ${listOf(given, own)}.

The download added ${listOf(Object.keys(added), [...own, ...given])}.
`
  const at = readme.search(/^## /m)
  return at < 0 ? `${readme}\n${section}` : `${readme.slice(0, at)}${section}\n${readme.slice(at)}`
}

/** A folder stands for its files if none of the `others` is in it. */
function listOf(paths: readonly string[], others: readonly string[]): string {
  const names = paths.map((path) => {
    const folder = path.slice(0, path.indexOf('/') + 1)
    return folder === '' || others.some((other) => other.startsWith(folder)) ? path : folder
  })
  return [...new Set(names)]
    .sort()
    .map((name) => `\`${name}\``)
    .join(', ')
}
