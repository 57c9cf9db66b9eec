import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { SiteVersions } from '../contract/sitting.ts'
import { readCourse } from '../course/lesson/course.ts'
import { BUILT_IN_PREFIX } from '../course/lesson/lesson-names.ts'
import { listFiles } from './system/files.ts'
import { collectSources } from './system/imports.ts'

const ROOT = fileURLToPath(new URL('../../', import.meta.url))

const command = (name: string): string => `src/cli/commands/${name}.ts`

/** The programs that grade, and the page's sandbox. Whatever they import or start can change a grade or a log. */
const GRADERS = [command('grade'), command('autograde'), 'src/runtime/local/worker.ts']
/** What the sandbox image and the lessons' labs are made from. */
const SANDBOX = ['python', 'sandbox-templates', 'tools/sandbox']
const OUTSIDE_SANDBOX = /^python\/(authoring\/|native\/|pyproject\.toml$)/

/** Files that tools, editors and operating systems leave behind. */
const LITTER = new RegExp(
  String.raw`(^|/)(__pycache__|node_modules|\.(git|venv|idea|vscode|DS_Store|\w+_cache)|Thumbs\.db|faultline\.lock)$` +
    String.raw`|(\.pyc|\.swp|~)$`,
)

/** In a lesson's folder, or beside a template's. */
const ARCHIVES = /^([^/]+\.)?editions\.jsonl$/

/** The installed package has no sources, so its package.json carries their digest (tools/package/make.ts). */
interface Manifest {
  version: string
  devDependencies?: Record<string, string>
  sourceDigest?: string
}

const manifest = (): Manifest => JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')) as Manifest

/** Lists the files of a checkout that can change a grade. */
export function gradingSources(): string[] {
  const ofSandbox = SANDBOX.flatMap((folder) => filesAt(ROOT, folder)).map(({ name }) => name)
  return collectSources(ROOT, [...GRADERS, ...ofSandbox.filter((name) => !OUTSIDE_SANDBOX.test(name))])
}

const digestOfSources = (names: string[]): string =>
  digestOf(
    names.map((name) => ({ name, file: path.join(ROOT, name) })),
    manifest().devDependencies,
  )

let known: string | undefined

/** A digest of everything in Faultline that can change a grade. */
export const sourceDigest = (): string => (known ??= manifest().sourceDigest ?? digestOfSources(gradingSources()))

/** [Z9] Such as "1.0.0+3fa9c1d2". It is the same from the sources, from their bundle and in the installed package. */
export const faultlineVersion = async (): Promise<string> => `${manifest().version}+${sourceDigest()}`

/** [G25] Changes with everything in Faultline that can change a result of `faultline check`. */
export async function checkingVersion(): Promise<string> {
  const isInstalled = manifest().sourceDigest !== undefined
  const ofCommand = isInstalled
    ? digestOf(filesAt(ROOT, 'dist'))
    : digestOfSources(collectSources(ROOT, [command('check')]))
  return `${await faultlineVersion()}+${ofCommand}`
}

/**
 * [Z9] Such as "7be04a19": a digest of a course's lessons, the built-in ones that it has chosen, and its own
 * templates. `courseDir` is the folder that holds lessons/, or lessons/ itself, or the folder of one lesson.
 */
export async function courseVersion(courseDir: string): Promise<string> {
  const { folder, lessons, available } = readCourse(courseDir)
  const modules = available.parts.own.map((part) => `${part}/module.yaml`)
  const own = ['course.yaml', 'glossary.yaml', ...modules, ...available.lessons.own, '../sandbox-templates']
  const builtIn = lessons
    .filter(({ isBuiltIn }) => isBuiltIn)
    .flatMap((one) => filesAt(path.join(one.folder, '..', '..'), one.id))
  return digestOf([
    ...own.flatMap((name) => filesAt(folder, name)),
    ...builtIn.map(({ name, file }) => ({ name: BUILT_IN_PREFIX + name, file })),
  ])
}

/** [Z9] What a site of this course writes into its sittings and certificates. */
export const siteVersions = async (courseDir: string): Promise<SiteVersions> => ({
  faultline: await faultlineVersion(),
  course: await courseVersion(courseDir),
})

interface Named {
  name: string
  file: string
}

/** The file `name`, or the files in the folder `name`; none if it is missing. */
function filesAt(root: string, name: string): Named[] {
  const place = path.join(root, name)
  const stat = fs.statSync(place, { throwIfNoEntry: false })
  if (!stat?.isDirectory()) return stat ? [{ name, file: place }] : []
  return listFiles(place, (one) => LITTER.test(one) || ARCHIVES.test(one)).map((one) => ({
    name: `${name}/${one}`,
    file: path.join(place, one),
  }))
}

function digestOf(files: Named[], more: unknown = null): string {
  const hash = createHash('sha256').update(JSON.stringify(more))
  // macOS spells accented names differently.
  const named = files.map(({ name, file }) => ({ name: name.normalize(), file }))
  for (const { name, file } of named.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    // Latin-1 keeps every byte. The first three are a byte order mark.
    const content = fs
      .readFileSync(file, 'latin1')
      .replace(/^\xEF\xBB\xBF/, '')
      .replaceAll('\r\n', '\n')
    hash.update(`${name}\0${content.length}\0`).update(content, 'latin1')
  }
  return hash.digest('hex').slice(0, 8)
}
