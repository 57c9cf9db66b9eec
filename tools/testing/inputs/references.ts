import path from 'node:path'
import { listImports } from '../../../src/node/system/imports.ts'
import { runnerOf } from '../places.ts'
import type { Place, ProjectFiles } from './project-files.ts'

/** What the text of one script says about the files that it uses. */
export interface References {
  /** Its text without comments. */
  code: string
  /** The scripts that it imports, starts or bundles. */
  scripts: string[]
  /** Those of them that it does not load at once. */
  lazy: Set<string>
  /** Whether it can open files at all. */
  opensFiles: boolean
  /** What it seems to read. */
  data: Place[]
  /** What it says that it reads. */
  declared: Place[]
  /** What it lists, copies or hashes without depending on the content. */
  ignored: Place[]
}

/** A comment that names a file does not make it an input, unless it is a directive. */
const COMMENT = /^[ \t]*(?:\/\/.*|\/\*\*[^]*?\*\/)/gm
/** Such as `// @reads docs/ README.md` or `// @ignores lessons/`. */
const DIRECTIVE = /^\/\/ @(reads|ignores) (.+)/gm
/** The end of a path in a string: a program or a worker that the script may start. */
const PROGRAM = /(?<!\bfrom |\bimport\(?\s*)['"`}]([\w./-]+\.(?:tsx?|mjs))['"`]/g
const LAZY = /\bimport\(\s*'(\.[^']+)'/g
/** A string that is a path, up to its first wildcard or variable. The first group shows that it starts at the root. */
const PATH =
  /(?:(\bROOT\}\/?|\bROOT, ['`]|\b(?:globSync|glob|readFileSync)\(\[?['`])|(?<!\bfrom |\bimport\(?\s*)['`])([\w./-]+)(['`*{]|\$\{)/g
/** Tests also write these names into folders of their own, so they count only where they start at the root. */
const COMMON_NAME = /^(?:docs|lessons|sandbox-templates|python|public|deploy|bin|[^/]+\.\w+)\/?$/
/** These also count in a script that lists folders. */
const SOURCES = /^(?:src|tools|tests|bench)\/?$/
const LISTS_FILES = /\b(?:readdirSync|globSync|listFiles)\b/
const READS_FILES = /\b(?:read(?:File|dir)|globSync|cpSync|listFiles|import\.meta\.(?:dirname|glob))/

/** Tests, their helpers, and the tools that they drive. Only these name the data that a job reads. */
export const isTestSide = (file: string): boolean => !/^(src|bin)\//.test(file)

export function referencesOf(file: string, project: ProjectFiles): References {
  const source = project.read(file)
  const code = source.replace(COMMENT, '')
  const declared = { reads: [] as Place[], ignores: [] as Place[] }
  for (const { 1: verb, 2: list, index } of source.matchAll(DIRECTIVE))
    for (const place of list!.trim().split(/\s+/)) {
      const line = source.slice(0, index).split('\n').length
      if (!project.has(place))
        throw new Error(`${file}:${line}: there is no ${place}. Start at the project's root, and end a folder with /.`)
      declared[verb as keyof typeof declared].push(place)
    }
  const programs = [...code.matchAll(PROGRAM)].flatMap(([, name]) => programsNamed(name!, file, project))
  // A test's own page loads scripts that nothing else names.
  const pages = file.startsWith('tests/') ? project.in(folderOf(file)).filter((one) => isPageBeside(file, one)) : []
  return {
    code,
    scripts: [...listImports(file, code), ...programs, ...pages],
    lazy: new Set([...programs, ...[...code.matchAll(LAZY)].map(([, name]) => path.posix.join(file, '..', name!))]),
    opensFiles: /'node:|\?raw'|import\.meta\.glob/.test(code),
    data: isTestSide(file) ? [...pathsIn(code, file, project), ...fixturesOf(code, file, project)] : [],
    declared: declared.reads,
    ignored: declared.ignores,
  }
}

const folderOf = (file: string): Place => `${path.posix.dirname(file)}/`
const isPageBeside = (file: string, other: string): boolean =>
  other.endsWith('.html') && folderOf(other) === folderOf(file)

/** A name that leads to no file as it is may be joined with any folder on the same side of the project. */
function programsNamed(name: string, from: string, project: ProjectFiles): string[] {
  const exact = [path.posix.join(from, '..', name), name.replace(/^\//, '')].find((file) => project.has(file))
  const ending = `/${name.replace(/^[./]+/, '')}`
  const sides = /^(tests|bench)\//.test(from) ? ['src/', 'tools/', 'tests/', 'bench/'] : ['src/', 'tools/']
  const found = exact ? [exact] : sides.flatMap((side) => project.in(side).filter((file) => file.endsWith(ending)))
  return found.filter((file) => runnerOf(file) === null)
}

function pathsIn(code: string, file: string, project: ProjectFiles): Place[] {
  // path.join(ROOT, 'a', 'b') names a/b.
  const joined = code.replace(/(?<=\b(?:join|resolve)\([\w.]+, )'[\w./-]+'(?:, '[\w./*-]+')+/g, (parts) =>
    parts.replaceAll("', '", '/'),
  )
  // With a variable after it, lessons/ stands for the lessons that the test names.
  return [...joined.replace(/'lessons', (?=\w)|lessons\/\$\{/g, '').matchAll(PATH)].flatMap(
    ([, atRoot, written, end]) => {
      const name = "'`".includes(end!) ? written! : written!.replace(/[^/]*$/, '')
      if (!/\w/.test(name)) return []
      const beside = path.posix.join(file, '..', name)
      const isAmbiguous = COMMON_NAME.test(name) || (SOURCES.test(name) && !LISTS_FILES.test(code))
      const candidates = atRoot || !isAmbiguous ? [beside, name] : [beside]
      return candidates.flatMap((one) => [one, `${one}/`]).filter((place) => project.has(place))
    },
  )
}

/** A script that opens files may open any of the data in its own folder of tests/ or tools/. */
function fixturesOf(code: string, file: string, project: ProjectFiles): string[] {
  const area = /^(?:(?:tests|tools)\/[^/]+|bench)\//.exec(file)?.[0]
  if (area === undefined || !(runnerOf(file) || READS_FILES.test(code))) return []
  return project.in(area).filter((one) => !/(?<!\/world)\.(tsx?|mjs)$/.test(one))
}
