import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import type { InlineConfig } from 'vite'
import { indexSetting, writeIndexSetting } from '../src/node/packages/index-setting.ts'
import { sourceDigest } from '../src/node/versions.ts'
import { addHost } from './host/package.ts'
import { hashFolder, megabytes, replaceFolder, sha256File } from '../src/node/system/files.ts'
import { finishSite, sizeOfFolder } from '../src/publish/site/finish-site.ts'
import { isolatedPage } from '../src/publish/site/isolated-page.ts'
import { exclusively } from './mutex.ts'
import { isPackedOfEditor } from '../src/publish/site/pack-editor.ts'
import { encodeXz, tryXz, type XzSource } from '../src/publish/site/xz.ts'
import { ANY_COURSE_PAGE, CACHE, DIST, EDITOR, IMAGE, ROOT } from '../src/node/system/paths.ts'
import { orExplain, setup } from './setup.ts'
import { runStep, type Step } from './steps.ts'

/** Builds dist/: the whole app as static files, for any host and any path. */
const FOLDERS = [
  'src',
  'lessons',
  'sandbox-templates',
  'tools/vite',
  'tools/host',
  'tools/manual',
  'tools/notices',
  'docs',
]
const FILES = [
  'index.html',
  ...fs.globSync('*.md', { cwd: ROOT }).sort(),
  'LICENSE',
  'vite.config.ts',
  'package-lock.json',
  'tools/build.ts',
  'tools/bundle-programs.ts',
  'tools/redoc.ts',
  'public/sandbox/manifest.json',
]

const PUBLIC = path.join(ROOT, 'public')

const hashOf = (file: string): string => {
  const absolute = path.join(ROOT, file)
  return `${file} ${fs.existsSync(absolute) ? sha256File(absolute) : 'missing'}`
}

/** The manifests stand for the large files. */
const hashOfPublic = (): string => hashFolder(PUBLIC, (name) => name === 'sandbox' || isPackedOfEditor(name))

/** Always builds for production. A test runner sets NODE_ENV=test, which would give a development build. */
async function bundlePage(config: InlineConfig): Promise<void> {
  const { build } = await import('vite')
  const before = process.env['NODE_ENV']
  process.env['NODE_ENV'] = 'production'
  try {
    await build({ root: ROOT, logLevel: 'warn', ...config })
  } finally {
    if (before === undefined) delete process.env['NODE_ENV']
    else process.env['NODE_ENV'] = before
  }
}

/** Takes a tenth of the time that the best level does. */
const quickXz: XzSource = (job) => tryXz(job, 1)

function pageStep(): Step {
  return {
    name: 'Page',
    inputs: [
      ...FOLDERS.map((folder) => hashFolder(path.join(ROOT, folder), (name) => name.endsWith('__pycache__'))),
      hashOfPublic(),
      ...FILES.map(hashOf),
      sourceDigest(),
    ],
    outputs: ['index.html', 'isolated.html', 'host/files.json', 'sandbox/worker.js'].map((name) =>
      path.join(DIST, name),
    ),
    async run(progress) {
      const next = path.join(CACHE, 'dist')
      await bundlePage({ build: { outDir: next, emptyOutDir: true, copyPublicDir: false } })
      fs.cpSync(PUBLIC, next, {
        recursive: true,
        filter: (file) => file !== IMAGE && !isPackedOfEditor(file),
      })
      // The same page, for hosts that add the headers for cross-origin isolation.
      fs.writeFileSync(
        path.join(next, 'isolated.html'),
        isolatedPage(fs.readFileSync(path.join(next, 'index.html'), 'utf8')),
      )
      await addHost(path.join(next, 'host'))
      await finishSite(
        next,
        { image: IMAGE, editor: EDITOR, target: 'local', variants: ['gz'], xzOf: quickXz },
        progress,
      )
      replaceFolder(next, DIST)
      progress.note(`${megabytes(sizeOfFolder(DIST))} in dist`)
    },
  }
}

function pageForAnyCourseStep(): Step {
  return {
    name: 'Page for any course',
    inputs: [
      ...FOLDERS.filter((folder) => folder !== 'lessons').map((folder) =>
        hashFolder(path.join(ROOT, folder), (name) => name.endsWith('__pycache__')),
      ),
      hashOfPublic(),
      ...FILES.map(hashOf),
    ],
    outputs: ['index.html', 'host/files.json', 'sandbox/worker.js'].map((name) => path.join(ANY_COURSE_PAGE, name)),
    async run() {
      const next = `${ANY_COURSE_PAGE}.next`
      await bundlePage({ mode: 'any-course', build: { outDir: next, emptyOutDir: true, copyPublicDir: false } })
      fs.cpSync(PUBLIC, next, { recursive: true, filter: (file) => file !== IMAGE })
      await addHost(path.join(next, 'host'))
      replaceFolder(next, ANY_COURSE_PAGE)
    },
  }
}

export async function buildPageForAnyCourse(): Promise<string> {
  await setup()
  await exclusively('build', async () => {
    await runStep(pageForAnyCourseStep())
  })
  return ANY_COURSE_PAGE
}

/** Makes dist/ as small to download as it can be, for visitors from other machines. */
function packStep(): Step {
  return {
    name: 'Packing for hosts',
    inputs: [hashOf('public/sandbox/manifest.json'), hashFolder(path.join(ROOT, 'src/publish/site'))],
    outputs: ['first.xz', 'manifest.json'].map((name) => path.join(DIST, 'sandbox', name)),
    async run(progress) {
      const from = { image: IMAGE, editor: EDITOR }
      await finishSite(DIST, { ...from, target: 'host', variants: ['gz', 'br'], xzOf: encodeXz }, progress)
      progress.note(`${megabytes(sizeOfFolder(DIST))} in dist`)
    },
  }
}

/**
 * Sets up what is missing, and builds dist/ if any of its sources have changed. `forHosts`: adds files that only hosts
 * need.
 */
export async function build({ forHosts = false } = {}): Promise<void> {
  // pip's settings may change while the sources do not, so every build asks for them.
  const [index] = await Promise.all([indexSetting(), setup()])
  await exclusively('build', async () => {
    await runStep(pageStep())
    if (forHosts) await runStep(packStep())
    writeIndexSetting(DIST, index)
  })
  if (forHosts) console.log(index.note)
}

/** --local builds for this machine only, and saves the minute that compressing takes. */
if (import.meta.main) {
  await orExplain('The build', () => {
    const { values } = parseArgs({
      options: { local: { type: 'boolean', default: false }, 'any-course': { type: 'boolean' } },
    })
    return values['any-course'] ? buildPageForAnyCourse().then(() => {}) : build({ forHosts: !values.local })
  })
}
