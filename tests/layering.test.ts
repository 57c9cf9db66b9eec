import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { findCircle } from './circle.ts'

/** The parts that run both in the page and in Node. */
const CORE = [
  'protocols',
  'shell',
  'kernel',
  'process',
  'process/inference',
  'lab',
  'lab/packages',
  'lab/reload',
  'lab/doctor',
  'lab/export',
  'lab/scaffold',
  'servers',
  'servers/postgres',
  'views',
  'checks',
  'course',
  'runtime',
  'runtime/host',
  'authoring',
]

/**
 * The architecture as a table: what each part of src/ may import besides itself, `lib` and `contract`. A file belongs
 * to the longest name that contains it. `page/adapters` and `cli` connect the rest, and nothing imports them or code
 * from outside src/. The page's parts are roles, which each of its areas has: see `withRole`.
 */
const MAY_IMPORT: Record<string, string[]> = {
  lib: [],
  contract: [],
  'protocols/grpc': ['protocols/http', 'protocols/http2', 'protocols/protobuf'],
  'protocols/http': [],
  'protocols/http2': [],
  'protocols/otlp': ['protocols/promql', 'protocols/protobuf'],
  'protocols/promql': ['protocols/re2'],
  'protocols/protobuf': [],
  'protocols/re2': [],
  'protocols/rules': ['protocols/promql', 'protocols/re2'],
  'protocols/statements': [],
  shell: ['protocols'],
  kernel: ['protocols'],
  process: ['process/inference', 'protocols', 'shell'],
  'process/inference': ['protocols'],
  lab: ['protocols', 'shell'],
  'lab/packages': [],
  'lab/reload': [],
  'lab/doctor': ['lab', 'lab/packages'],
  'lab/export': ['lab', 'lab/packages'],
  'lab/scaffold': ['lab', 'lab/packages'],
  servers: ['protocols', 'lab', 'shell'],
  'servers/postgres': ['process', 'shell'],
  'views/reducers': ['protocols/grpc'],
  'views/metrics': ['protocols', 'views/reducers'],
  'views/figures': ['views/reducers'],
  'views/cost': ['views/reducers'],
  'views/debugger': ['protocols/grpc', 'views/reducers'],
  'checks/grade': ['checks/chaos', 'views/cost', 'lab'],
  'checks/scenario': ['course/lesson', 'kernel', 'lab'],
  'checks/explore': ['checks/scenario', 'kernel'],
  'checks/bisect': ['checks/explore', 'checks/scenario', 'kernel'],
  'checks/search': ['checks/scenario', 'kernel'],
  'checks/generate': [],
  'checks/rules': ['checks/generate', 'checks/grade', 'checks/scenario', 'checks/search'],
  'checks/chaos': ['lab'],
  'checks/locate': ['course/diff'],
  'checks/defence': ['checks/grade', 'checks/locate', 'course/review'],
  'checks/incident': ['checks/defence', 'checks/grade', 'checks/locate', 'course/diff', 'course/review'],
  'course/lesson': [
    'lab',
    'lab/packages',
    'lab/reload',
    'course/diff',
    'course/editions',
    'course/review',
    'course/sitting',
  ],
  'course/diff': [],
  'course/editions': [],
  'course/review': ['course/diff'],
  'course/sitting': ['course/diff', 'course/editions'],
  'course/certify': [],
  runtime: ['kernel', 'servers', 'servers/postgres', 'process', 'lab', 'checks'],
  'runtime/host': ['lab', 'runtime'],
  'page/stores': [
    'checks/generate',
    'protocols/http',
    'shell',
    'lab/reload',
    'course/certify',
    'course/diff',
    'course/editions',
    'course/review',
    'course/sitting',
    'views/debugger',
    'views/reducers',
  ],
  'page/screens': [
    'lab/reload',
    'course/certify',
    'course/diff',
    'course/review',
    'course/sitting',
    'page/stores',
    'views',
  ],
  // Only the shell imports these, and on demand, so no learner's page loads the editor for lessons.
  'page/authoring': [
    'authoring',
    'checks/generate',
    'course',
    'lab',
    'page/authoring/stores',
    'page/stores',
    'page/screens',
    'views',
  ],
  'page/authoring/stores': ['authoring', 'checks/generate', 'course', 'lab', 'lab/reload', 'page/stores', 'views'],
  authoring: [
    'checks/defence',
    'checks/generate',
    'checks/grade',
    'course',
    'lab',
    'lab/reload',
    'runtime',
    'views/figures',
    'views/reducers',
  ],
  node: CORE,
  grading: [...CORE, 'node'],
  publish: [...CORE, 'node', 'grading'],
  school: [...CORE, 'node', 'grading', 'publish'],
  'page/adapters': [...CORE, 'page'],
  cli: [...CORE, 'node', 'grading', 'publish', 'school'],
}

/** The page's areas. Each may import only those before it, types included. */
const AREAS =
  `design shared course lab editor workbench panels lesson playground practice sittings incidents certificates
  device school home authoring shell`.split(/\s+/)

const WITHOUT_REACT = /^(node:|react|wouter|lucide|zustand(?!\/vanilla)|@tanstack\/react|pyodide|vite)/
const WITHOUT_PLATFORM = /^(node:|react|pyodide|zustand|vite|idb)/

/** Packages that a folder must not import, because the core runs both in a worker and in Node. */
const NOT_IN: Record<string, RegExp> = {
  ...Object.fromEntries(
    [
      'lib',
      'contract',
      'protocols',
      'shell',
      'kernel',
      'servers',
      'views',
      'course/diff',
      'course/review',
      'course/sitting',
      'authoring',
    ].map((name) => [name, WITHOUT_PLATFORM]),
  ),
  process: /^(react|zustand|vite|idb)/,
  'lab/packages': /^(node:|react|pyodide|zustand|vite)/,
  'page/stores': WITHOUT_REACT,
  'page/authoring/stores': WITHOUT_REACT,
  'page/screens': /^(node:|pyodide)/,
}

/** The folders of tests/ that mirror none of src/: tests across layers, and those of the project's other folders. */
const OTHER_TESTS = [
  'unread',
  'browser',
  'conformance',
  'parity',
  'parsers',
  'bench',
  'lessons',
  'python',
  'tools',
  'surface',
  'workers',
]

const SRC = path.resolve(import.meta.dirname, '../src')
const SPECIFIER = /(?:\bfrom\s*|\bimport\s*\(?\s*)(['"])(?<specifier>[^'"\n]+)\1/g

export interface Import {
  file: string
  line: number
  specifier: string
}

const isComment = (text: string, index: number): boolean =>
  /^\s*(\*|\/\/|\/\*)/.test(text.slice(text.lastIndexOf('\n', index) + 1))

export function importsOf(file: string, text: string): Import[] {
  return [...text.matchAll(SPECIFIER)]
    .filter((match) => !isComment(text, match.index))
    .map((match) => ({
      file,
      line: text.slice(0, match.index).split('\n').length,
      specifier: match.groups!['specifier']!,
    }))
}

const ADAPTER = /\/adapters\/|^page\/shell\/(start|main|composition-root|any-course|mocks|lessons)\b/

/** Returns a file's path as the tables know it: in the page, its role takes the place of its area. */
function withRole(file: string): string {
  if (!file.startsWith('page/')) return file
  if (ADAPTER.test(file)) return 'page/adapters/'
  if (file.startsWith('page/authoring/')) return file
  return file.includes('/stores/') ? 'page/stores/' : 'page/screens/'
}

/** Returns the longest name in a table that contains a file (relative to src/). */
const partOf = (file: string, table: object): string | undefined =>
  Object.keys(table)
    .filter((name) => withRole(file).startsWith(`${name}/`))
    .sort((a, b) => b.length - a.length)[0]

const rankOf = (file: string): number => AREAS.indexOf(/^page\/([^/]+)\//.exec(file)?.[1] ?? '')

/** The areas whose own files both serve their features and put them together. Do not add to this list. */
const AROUND_FEATURES = ['page/editor', 'page/workbench', 'page/playground', 'page/school']

/** Returns the feature's folder, such as page/practice/defence. An area's own files count as one more feature. */
function featureOf(file: string): string | undefined {
  const [folder, area] = /^(page\/[^/]+)(?:\/(?!stores\/|adapters\/)[^/]+)?(?=\/)/.exec(file) ?? []
  return folder === area && AROUND_FEATURES.includes(area!) ? undefined : folder
}

export function violation({ file, line, specifier }: Import): string | null {
  const where = `src/${file}:${line} imports ${specifier}`
  if (!specifier.startsWith('.'))
    return NOT_IN[partOf(file, NOT_IN) ?? '']?.test(specifier) ? `${where}: it has to do without that package` : null
  const own = partOf(file, MAY_IMPORT)
  if (own === undefined) return `${where}: its folder is not in the table; add what it may import`
  const target = path.posix.join(path.posix.dirname(file), specifier)
  if (target.startsWith('..'))
    return target.endsWith('?raw') ? null : `${where}: src may import no code from outside it`
  if (own.startsWith('page/') && rankOf(target) > rankOf(file))
    return `${where}: an area may import only those before it in ${AREAS.join(', ')}`
  const allowed = MAY_IMPORT[own]!
  const part = partOf(target, MAY_IMPORT) ?? target
  // A group's name stands for all its parts, unless the group has files of its own.
  const names = [own, ...allowed, ...(own === 'lib' ? [] : ['lib', 'contract'])]
  if (names.some((name) => part === name || (!(name in MAY_IMPORT) && part.startsWith(`${name}/`)))) return null
  return `${where}: ${own} may import only ${names.join(', ')}`
}

/** Returns a cycle of imports in src/, or null. It is one of files, or of the groups that `groupOf` puts them in. */
function circle(imports: readonly Import[], groupOf = (file: string): string | undefined => file): string[] | null {
  const edges = new Map<string, string[]>()
  for (const { file, specifier } of imports.filter((one) => one.specifier.startsWith('.'))) {
    const [from, to] = [groupOf(file), groupOf(path.posix.join(path.posix.dirname(file), specifier))]
    if (from && to && from !== to) edges.set(from, [...(edges.get(from) ?? []), to])
  }
  return findCircle(edges)
}

const foldersIn = (folder: string): string[] =>
  fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)

const sourceFiles = fs
  .readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll('\\', '/'))
  .filter((name) => /\.(tsx?|mjs)$/.test(name))
  .sort()

describe('layering', () => {
  it('imports point inward', () => {
    const imports = sourceFiles.flatMap((file) => importsOf(file, fs.readFileSync(path.join(SRC, file), 'utf8')))
    expect(imports.length).toBeGreaterThan(50)
    expect(imports.map(violation).filter((found) => found !== null)).toEqual([])
  })

  it('no file is needed by what it needs, types included', () => {
    const files = sourceFiles
    expect(circle(files.flatMap((file) => importsOf(file, fs.readFileSync(path.join(SRC, file), 'utf8'))))).toBeNull()
  })

  it('the page has only the listed areas, and tests mirror them', () => {
    expect(foldersIn(path.join(SRC, 'page')).sort()).toEqual(AREAS.toSorted())
    expect(foldersIn(path.join(import.meta.dirname, 'page')).filter((name) => !AREAS.includes(name))).toEqual([
      'simulation',
    ])
  })

  it("the page's features import each other in no circle", () => {
    const imports = sourceFiles
      .filter(featureOf)
      .flatMap((file) => importsOf(file, fs.readFileSync(path.join(SRC, file), 'utf8')))
    expect(imports.length).toBeGreaterThan(50)
    expect(circle(imports, featureOf)).toBeNull()
  })

  it.each([
    ['page/lesson/help/stores/give-help.ts', 'page/lesson/help'],
    ['page/lesson/stores/steps.ts', 'page/lesson'],
    ['page/lesson/Prose.tsx', 'page/lesson'],
    ['page/school/SignIn.tsx', undefined],
    ['kernel/net/dns.ts', undefined],
  ])('takes %s for a file of %s', (file, feature) => expect(featureOf(file)).toBe(feature))

  it('src has at most 19 folders, and tests mirror them', () => {
    const folders = foldersIn(SRC)
    expect(folders.length).toBeLessThanOrEqual(19)
    expect(foldersIn(import.meta.dirname).filter((name) => ![...folders, ...OTHER_TESTS].includes(name))).toEqual([])
  })

  it('finds a circle', () => {
    const imports = [
      ['a/x.ts', '../b/y.ts'],
      ['b/y.ts', './z.ts'],
      ['b/z.ts', '../a/x.ts'],
      ['c.ts', './a/x.ts'],
    ].map(([file, specifier]): Import => ({ file: file!, line: 1, specifier: specifier! }))
    expect(circle(imports)).toEqual(['a/x.ts', 'b/y.ts', 'b/z.ts', 'a/x.ts'])
    expect(circle(imports.slice(1))).toBeNull()
    const back = { file: 'a/w.ts', line: 1, specifier: '../b/y.ts' }
    expect(circle([back, ...imports.slice(1)])).toBeNull()
    expect(circle([back, ...imports.slice(1)], path.posix.dirname)).toEqual(['a', 'b', 'a'])
  })

  it.each([
    ['kernel/net/tcp-connection.ts', '../../process/image.ts'],
    ['kernel/world.ts', '../servers/table.ts'],
    ['servers/table.ts', '../kernel/world.ts'],
    ['lib/bytes.ts', '../contract/files.ts'],
    ['contract/run.ts', '../lab/read-lab.ts'],
    ['views/reducers/logs.ts', '../metrics/answers.ts'],
    ['page/shell/App.tsx', '../../runtime/local/runtime.ts'],
    ['kernel/clock.ts', 'node:fs'],
    ['page/lab/stores/ui.ts', '../adapters/built-labs.ts'],
    ['page/lab/stores/ui.ts', '../hooks.tsx'],
    ['page/shell/App.tsx', '../authoring/Pages.tsx'],
    ['page/lab/stores/ui.ts', 'react'],
    ['page/authoring/stores/proof.ts', 'zustand/react'],
    ['page/lab/stores/ui.ts', '../../sittings/stores/state.ts'],
    ['page/workbench/Opened.tsx', '../shell/lab-page/LessonPage.tsx'],
    ['cli/main.ts', '../page/lab/stores/ui.ts'],
    ['cli/main.ts', '../../tools/build.ts'],
    ['school/server.ts', '../cli/output/print.ts'],
    ['page/shell/main.tsx', '../../node/errors.ts'],
    ['grading/grader.ts', '../school/queue.ts'],
    ['node/versions.ts', '../grading/course.ts'],
    ['authoring/check-lesson.ts', 'node:fs'],
    ['unknown/file.ts', '../contract/run.ts'],
  ])('tells that %s may not import %s', (file, specifier) => {
    const found = importsOf(file, `// a line\nimport { x } from '${specifier}'\n`)
    expect(found).toHaveLength(1)
    expect(violation(found[0]!)).toContain(`src/${file}:2 imports ${specifier}`)
  })

  it('reads every form of import', () => {
    const text = `import './a.ts'\nexport * from './b.ts'\nconst c = await import('./c.ts')\nimport type {\n  D,\n} from "./d.ts"\n * a comment from './e.ts'`
    expect(importsOf('ui/x.ts', text).map((one) => one.specifier)).toEqual(['./a.ts', './b.ts', './c.ts', './d.ts'])
  })
})
