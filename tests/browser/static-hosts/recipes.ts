import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../../src/node/system/paths.ts'
import type { HostRules } from './rules.ts'

type Language = NonNullable<HostRules['recipe']>
/** Returns the headers that a recipe adds to the response for a path. */
type Reader = (recipe: string, pathname: string) => string[][]

const groups = (text: string, pattern: RegExp): string[][] => [...text.matchAll(pattern)].map((match) => match.slice(1))
const fits = (glob: string, pathname: string): boolean =>
  new RegExp(`^${glob.replaceAll('.', '\\.').replace('*', '.*')}$`).test(pathname)

const READERS: Record<Language, Reader> = {
  text: (recipe, pathname) =>
    groups(recipe, /^(\/\S*)\n((?: .*\n)+)/gm)
      .filter(([glob]) => fits(glob!, pathname))
      .flatMap(([, lines]) => groups(lines!, /(\S+): (.*)/g)),
  json: (recipe, pathname) =>
    (JSON.parse(recipe) as { headers: { source: string; headers: { key: string; value: string }[] }[] }).headers
      .filter(({ source }) => fits(source.replace('(.*)', '*'), pathname))
      .flatMap(({ headers }) => headers.map(({ key, value }) => [key, value])),
  // Only the longest matching location applies.
  nginx: (recipe, pathname) =>
    groups(recipe, /location (= )?(\S+) \{([^}]*)\}/g)
      .filter(([isExact, start]) => fits(isExact ? start! : `${start}*`, pathname))
      .sort((a, b) => b[1]!.length - a[1]!.length)
      .slice(0, 1)
      .flatMap(([, , lines]) => groups(lines!, /add_header (\S+) (\S+);/g)),
  caddyfile: (recipe, pathname) =>
    groups(recipe, /^header (\/\S* )?(\S+) (\S+)$/gm)
      .filter(([glob = '*']) => fits(glob.trim(), pathname))
      .map(([, ...header]) => header),
}

/** Configures a host as the manual says. Returns the headers that it then adds, by the requested path. */
export function followRecipe(language: Language): (pathname: string) => string[][] {
  const manual = fs.readFileSync(path.join(ROOT, 'docs/teaching/DEPLOY.md'), 'utf8')
  const recipe = groups(manual, /^```(\w+)\n([^`]*)```/gm).find(([name]) => name === language)?.[1]
  if (recipe === undefined) throw new Error(`docs/teaching/DEPLOY.md has no block of ${language}`)
  return (pathname) => READERS[language](recipe, pathname)
}
