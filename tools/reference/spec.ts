import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

const FOLDER = path.join(ROOT, 'docs/spec')

export interface SpecPage {
  file: string
  title: string
  /** The ids of the rules that the page defines, such as `N1`. */
  rules: string[]
}

/** Reads the pages of docs/spec. A rule is defined by its id at the start of bold text: `**N1 TCP.**`. */
export function specPages(): SpecPage[] {
  return readdirSync(FOLDER)
    .filter((file) => file.endsWith('.md'))
    .map((file) => {
      const text = readFileSync(path.join(FOLDER, file), 'utf8')
      const title = /^# (.+)$/m.exec(text)?.[1]
      if (title === undefined) throw new Error(`docs/spec/${file} has no title. Begin it with a line "# Title".`)
      return { file, title, rules: [...text.matchAll(/\*\*([A-Z]+\d+) /g)].map(([, id]) => id!) }
    })
    .toSorted((a, b) => a.title.localeCompare(b.title, 'en'))
}

const successor = (id: string): string => id.replace(/\d+$/, (number) => String(Number(number) + 1))

/** Sorts ids and joins consecutive ones: "J1 to J9, J20". */
export function ranges(ids: readonly string[]): string {
  const runs: string[][] = []
  for (const id of ids.toSorted(new Intl.Collator('en', { numeric: true }).compare)) {
    const run = runs.at(-1)
    if (run !== undefined && successor(run.at(-1)!) === id) run.push(id)
    else runs.push([id])
  }
  return runs.map((run) => (run.length === 1 ? run[0] : `${run[0]} to ${run.at(-1)}`)).join(', ')
}

/** Generates docs/SPEC.md, the index of the rules. */
export const specIndex = (): string =>
  [
    '# Specification',
    '',
    "The spec states Faultline's behaviour as numbered rules, in the terms of [the glossary](ARCHITECTURE.md#glossary).",
    "Every rule is cited by a test that enforces it: `it('[T1] ...')`.",
    'Rules are never renumbered. A new rule takes the next free number with its prefix.',
    '',
    'This index is generated from the pages in `docs/spec` by `node tools/reference/write.ts`.',
    '',
    '| area | rules |',
    '|---|---|',
    ...specPages().map(({ file, title, rules }) => `| [${title}](spec/${file}) | ${ranges(rules)} |`),
    '',
  ].join('\n')
