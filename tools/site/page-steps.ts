import fs from 'node:fs'
import path from 'node:path'
import type { InlineConfig, Plugin } from 'vite'
import { listOwnFiles, readContents, writeOwnFiles } from '../../src/node/output/own-files.ts'
import { readLock } from '../../src/node/packages/lock-file.ts'
import { hashFolder, listFiles, replaceFolder, sha256File } from '../../src/node/system/files.ts'
import { collectSources } from '../../src/node/system/imports.ts'
import { ANY_COURSE_PAGE, CACHE, DIST, EDITOR, IMAGE, ROOT } from '../../src/node/system/paths.ts'
import { sourceDigest } from '../../src/node/versions.ts'
import { isolatedPage, webContainerTags } from '../../src/publish/site/isolated-page.ts'
import { SITE } from '../../src/publish/site/site-folder.ts'
import { HOST } from '../host/step.ts'
import { wheelPath } from '../sandbox/fetch-wheels.ts'
import type { Made, Step } from '../steps.ts'

const PUBLIC = path.join(ROOT, 'public')
const isMadeBySetup = (file: string): boolean => file === IMAGE || file === EDITOR
const hashOf = (file: string): string => `${file} ${sha256File(path.join(ROOT, file))}`
const hashOfFolder = (folder: string): string =>
  hashFolder(path.join(ROOT, folder), (name) => name.endsWith('__pycache__'))

/** The page's scripts and those that bundle it, with all that they import. Only Vitest uses those of tools/testing. */
export function pageSources(): string[] {
  const ofPage = listFiles(path.join(ROOT, 'src/page')).map((name) => `src/page/${name}`)
  const all = collectSources(ROOT, ['vite.config.ts', ...ofPage])
  return all.filter((file) => !file.startsWith('tools/testing/'))
}

let known: string[] | undefined

/** What a page without lessons is made of. The digest covers the sources of the sandbox, which its notices describe. */
const pageInputs = (): string[] =>
  (known ??= [
    ...[...pageSources(), 'index.html', 'LICENSE', 'package-lock.json', 'tools/site/page-steps.ts'].map(hashOf),
    ...fs.globSync('*.md', { cwd: ROOT }).sort().map(hashOf),
    ...['docs', 'sandbox-templates', 'tools/notices/texts'].map(hashOfFolder),
    ...['native', 'locate', 'authoring', 'defence'].map((folder) =>
      hashFolder(path.join(ROOT, 'python', folder), (name) => !name.endsWith('.py')),
    ),
    hashFolder(PUBLIC, (name) => isMadeBySetup(path.join(PUBLIC, name))),
    sourceDigest(),
  ])

async function bundlePage(outDir: string, config: InlineConfig): Promise<void> {
  const { build } = await import('vite')
  await build({ root: ROOT, logLevel: 'warn', build: { outDir, emptyOutDir: true, copyPublicDir: false }, ...config })
}

/** The page is bundled while the sandbox is made. This holds back its lists of packages, and its notices. */
const afterSandbox = (made: Made): Plugin => ({
  name: 'faultline:after-sandbox',
  load: {
    order: 'pre',
    filter: { id: /virtual:(package-extras|packages|lessons-with-packages)$/ },
    handler: () => Promise.all(['wheels', 'lessonPackages'].map(made)).then(() => null),
  },
  generateBundle: () => Promise.all(['image', 'editorPrograms'].map(made)).then(() => {}),
})

let ofLessons: string | undefined

/** Replaces the earlier build in dist/ with the page. With public/, that is enough for a browser on this machine. */
export const pageStep = (target: 'local' | 'host'): Step => ({
  name: 'Page',
  inputs: [target, webContainerTags(), ...pageInputs(), (ofLessons ??= hashOfFolder('lessons'))],
  outputs: ['index.html', 'isolated.html', 'sandbox/worker.js'].map((name) => path.join(DIST, name)),
  // Packing takes the page's files from that list.
  isWanted: listOwnFiles(DIST, SITE).length === 0,
  async run(_progress, made) {
    const { expectPreinstalled } = await import('../../src/node/packages/preinstalled.ts')
    expectPreinstalled({ packages: readLock(), archives: readLock().map(wheelPath) })
    const next = path.join(CACHE, 'dist')
    await bundlePage(next, { mode: target === 'local' ? 'quick' : 'production', plugins: [afterSandbox(made)] })
    fs.cpSync(PUBLIC, next, { recursive: true, filter: (file) => !isMadeBySetup(file) })
    // The same page, for hosts that add the headers for cross-origin isolation.
    fs.writeFileSync(
      path.join(next, 'isolated.html'),
      isolatedPage(fs.readFileSync(path.join(next, 'index.html'), 'utf8')),
    )
    writeOwnFiles(DIST, SITE, readContents(next))
    fs.rmSync(next, { recursive: true })
  },
})

export const pageForAnyCourseStep = (): Step => ({
  name: 'Page for any course',
  inputs: [...pageInputs(), ...[path.join(EDITOR, 'manifest.json'), path.join(HOST, 'files.json')].map(sha256File)],
  outputs: ['index.html', 'host/files.json', 'sandbox/worker.js'].map((name) => path.join(ANY_COURSE_PAGE, name)),
  async run() {
    const next = `${ANY_COURSE_PAGE}.next`
    await bundlePage(next, { mode: 'any-course' })
    fs.cpSync(PUBLIC, next, { recursive: true, filter: (file) => file !== IMAGE })
    fs.cpSync(HOST, path.join(next, 'host'), { recursive: true })
    replaceFolder(next, ANY_COURSE_PAGE)
  },
})
