import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { formatThousands, LIMITS, SERVER_LIMITS } from '../../src/contract/limits.ts'

const MB = 1024 * 1024

/** The text of each limit in docs/projects/LIMITS.md, in the page's order. */
const WRITTEN: Record<keyof typeof LIMITS, string> = {
  folderBytes: `${LIMITS.folderBytes / MB} MB`,
  folderFiles: formatThousands(LIMITS.folderFiles),
  processes: formatThousands(LIMITS.processes),
  environments: formatThousands(LIMITS.environments),
  allEnvironments: formatThousands(LIMITS.allEnvironments),
  pods: formatThousands(LIMITS.pods),
  replicas: formatThousands(LIMITS.replicas),
  output: `${formatThousands(LIMITS.output)} bytes at once`,
  events: formatThousands(LIMITS.events),
  memory: `${LIMITS.memory / MB} MB`,
  databaseBytes: `${LIMITS.databaseBytes / MB} MB`,
  databaseLog: `${LIMITS.databaseLog / MB} MB`,
  modelBytes: `${LIMITS.modelBytes / MB} MB`,
  children: formatThousands(LIMITS.children),
  threads: formatThousands(LIMITS.threads),
  ticks: `${LIMITS.ticks / 20_000} million turns`,
  virtualTime: `${LIMITS.virtualTime / 3600e9} hours`,
  longestTime: `${formatThousands(LIMITS.longestTime / 3600e9)} hours`,
  yamlLevels: formatThousands(LIMITS.yamlLevels),
  yamlAliases: `${LIMITS.yamlAliases / 1e6} million characters`,
  settings: `${LIMITS.settings / 1e6} million characters`,
  jsonLevels: formatThousands(LIMITS.jsonLevels),
  answers: `${LIMITS.answers / 1e6} million characters`,
  judgeMemory: `${formatThousands(LIMITS.judgeMemory / MB)} MB`,
}

/** The column `limit` of the table with this first heading. */
function documented(heading: string): string[] {
  const docs = readFileSync(new URL('../../docs/projects/LIMITS.md', import.meta.url), 'utf8')
  const table = docs.split('\n\n').find((part) => part.startsWith(`| ${heading} |`))!
  return table
    .trim()
    .split('\n')
    .slice(2)
    .map((line) => line.split('|')[2]!.trim())
}

it('[L2] the documented limits of the servers are those of the code', () => {
  expect(documented('of a server').map((text) => /^[\d,]*\d/.exec(text)?.[0])).toEqual(
    Object.values(SERVER_LIMITS).map(formatThousands),
  )
})

it('[L2] the documented limits are those of the code', () => {
  const rows = documented('what')
  expect(rows).toHaveLength(Object.keys(LIMITS).length)
  for (const [i, key] of (Object.keys(WRITTEN) as (keyof typeof LIMITS)[]).entries())
    expect(rows[i]).toMatch(new RegExp(`^${WRITTEN[key]}`))
})
