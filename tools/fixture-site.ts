import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import { readCourse } from '../src/course/lesson/course.ts'
import { builtInEditions } from '../src/course/lesson/edition-folders.ts'
import { indexSetting, writeIndexSetting } from '../src/node/packages/index-setting.ts'
import { hashFolder, listFiles, replaceFolder, sha256File } from '../src/node/system/files.ts'
import { isScript, collectSources } from '../src/node/system/imports.ts'
import { ROOT } from '../src/node/system/paths.ts'
import { courseVersion, sourceDigest } from '../src/node/versions.ts'
import { isolatedPage } from '../src/publish/site/isolated-page.ts'
import { FIXTURE, FIXTURE_COURSE, FIXTURE_SITE } from '../tests/browser/fixture-site/paths.ts'
import { exclusively } from './mutex.ts'
import { orExplain, setup } from './setup.ts'
import { runStep, type Step } from './steps.ts'
import { lessons } from './vite/lessons.ts'
import { manual } from './vite/manual.ts'
import { lessonPackages } from './vite/packages.ts'

/**
 * Builds the site on which most browser tests run: the real page, with the small course and the stand-in manual of
 * tests/browser/fixture-site. Nothing in it is compressed.
 */

const FOLDERS = ['src/page', 'sandbox-templates', 'tools/notices', 'tests/browser/fixture-site']
const FILES = ['index.html', 'package-lock.json', 'lessons/glossary.yaml', 'public/sandbox/manifest.json']

/** A course that names no edition would get the built-in lessons as they were first released. */
function writeCourse(folder: string): void {
  fs.rmSync(folder, { recursive: true, force: true })
  fs.cpSync(path.join(FIXTURE, 'lessons'), path.join(folder, 'lessons'), { recursive: true })
  fs.appendFileSync(path.join(folder, 'lessons/course.yaml'), `edition: ${builtInEditions().latest}\n`)
}

/** The page's scripts and this tool's, with all that they import. Only Vitest uses those of tools/testing. */
function scripts(): string[] {
  const ofPage = listFiles(path.join(ROOT, 'src/page')).map((name) => `src/page/${name}`)
  return collectSources(ROOT, [...ofPage.filter(isScript), 'tools/fixture-site.ts']).filter(
    (file) => !file.startsWith('tools/testing/'),
  )
}

async function inputsOf(course: string): Promise<string[]> {
  const { lessons: chosen, available } = readCourse(course)
  const modules = new Set(chosen.map(({ part }) => part.module!))
  return [
    ...FOLDERS.map((folder) => hashFolder(path.join(ROOT, folder), (name) => name.endsWith('__pycache__'))),
    ...['native', 'locate', 'authoring', 'defence'].map((folder) =>
      hashFolder(path.join(ROOT, 'python', folder), (name) => !name.endsWith('.py')),
    ),
    ...[...FILES, ...scripts(), ...modules].map((file) => sha256File(path.resolve(ROOT, file))),
    await courseVersion(course),
    // A link may name a lesson that the course leaves out.
    ...available.lessons.builtIn,
    sourceDigest(),
  ]
}

/** A test can put another manual in its place, by setting `manualOfTest` before the page loads. */
const standInManual = (): Plugin => ({
  ...manual(FIXTURE),
  transform: (code, id) =>
    id === '\0virtual:manual' ? code.replace('export default ', '$&globalThis.manualOfTest ?? ') : null,
})

async function bundlePage(outDir: string): Promise<void> {
  process.env['NODE_ENV'] = 'production'
  const [{ build }, { default: configOf }] = await Promise.all([import('vite'), import('../vite.config.ts')])
  const config = configOf({ command: 'build', mode: 'quick' })
  const plugins = config.plugins!.flat() as Plugin[]
  for (const own of [lessons(FIXTURE_COURSE), lessonPackages(FIXTURE_COURSE), standInManual()]) {
    const at = plugins.findIndex(({ name }) => name === own.name)
    if (at === -1) throw new Error(`vite.config.ts has no plugin ${own.name}, which tools/fixture-site.ts replaces.`)
    plugins[at] = own
  }
  await build({
    ...config,
    mode: 'quick',
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins,
    build: { ...config.build, outDir, emptyOutDir: true, copyPublicDir: false, reportCompressedSize: false },
  })
}

/** `course` stays apart from FIXTURE_COURSE unless the step runs, because tests may be reading that. */
const siteStep = async (course: string): Promise<Step> => ({
  name: 'Fixture site',
  inputs: await inputsOf(course),
  outputs: [FIXTURE_COURSE, path.join(FIXTURE_SITE, 'index.html')],
  async run() {
    replaceFolder(course, FIXTURE_COURSE)
    const next = `${FIXTURE_SITE}.next`
    await bundlePage(next)
    writeIndexSetting(next, indexSetting())
    const page = fs.readFileSync(path.join(next, 'index.html'), 'utf8')
    fs.writeFileSync(path.join(next, 'isolated.html'), isolatedPage(page))
    fs.copyFileSync(path.join(FIXTURE, '404.html'), path.join(next, '404.html'))
    replaceFolder(next, FIXTURE_SITE)
  },
})

await orExplain('The build of the fixture site', async () => {
  await setup()
  await exclusively('fixture-site', async () => {
    const course = `${FIXTURE_COURSE}.next`
    writeCourse(course)
    await runStep(await siteStep(course))
  })
})
