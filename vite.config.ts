import { hash } from 'node:crypto'
import react from '@vitejs/plugin-react'
import { withFilter } from 'vite'
import { defineConfig, type TestProjectConfiguration } from 'vitest/config'
import { ROOT } from './src/node/system/paths.ts'
import { REDOC } from './tools/redoc.ts'
import { byIsolation } from './tools/testing/isolation.ts'
import { runnerOf, testFiles } from './tools/testing/places.ts'
import { anyCourse } from './tools/vite/any-course.ts'
import { gzipped } from './tools/vite/gzipped.ts'
import { figures } from './tools/vite/figures.ts'
import { launcher } from './tools/vite/launcher.ts'
import { lessons } from './tools/vite/lessons.ts'
import { oneLanguage } from './tools/vite/one-language.ts'
import { offline } from './tools/vite/offline.ts'
import { lessonPackages, projectPackages } from './tools/vite/packages.ts'
import { preloadImports } from './tools/vite/preload-imports.ts'
import { preloadLesson } from './tools/vite/preload-lesson.ts'
import { separateZod } from './tools/vite/separate-zod.ts'
import { FIRST_SCRIPT } from './src/lib/site-update.ts'
import { sandboxWorker } from './src/cli/browser/sandbox-worker.ts'
import { BundledLibraries } from './tools/notices/libraries.ts'
import { manual } from './tools/vite/manual.ts'
import { notices } from './tools/vite/notices.ts'

/**
 * What loads together is one file: on a slow network each further one costs as much as 30 kB. A module is in the first
 * group that needs it.
 */
const groups = (
  [
    [FIRST_SCRIPT, /page[\\/]shell[\\/]start\.ts$/],
    ['react', /node_modules[\\/]react-dom[\\/]client\.js$/],
    ['main', /(page[\\/]shell[\\/]main\.tsx|lib[\\/]manual\.ts)$/],
    // The index shares these with a lesson, whose file it would otherwise need.
    [
      'course',
      /[\\/](Mark\.tsx|(course-commands|early-input|next-lesson|passed-steps|school-slots|use-media-query|use-path-name|reducers[\\/]units|lib[\\/]time)\.ts|icons[\\/](arrow-right|check|pause|play|search)\.m?js)$/,
    ],
    ['lesson', /(lab-page[\\/]LessonPage\.tsx|stores[\\/]open-lesson\.ts)$/],
    ['first-page', /page[\\/]home[\\/]CourseIndex\.tsx$/],
    ['course-list', /page[\\/]home[\\/]CourseList\.tsx$/],
    ['monaco', /monaco-editor[\\/]esm[\\/]vs[\\/]editor[\\/]editor\.api\.js$/],
    // The first panels share these with later ones, so each would be a tiny file of its own.
    [
      'reducers',
      /(views[\\/]reducers[\\/](fault-text|response-status|timeline-view|topology-view)\.ts|map[\\/]((workload|expected-links)\.ts|ServiceMap\.module\.css))$/,
    ],
    [
      'panel-parts',
      /[\\/]((design[\\/]Tabs|parts[\\/]fields|StepTicks|ShowCodeButtons)\.tsx|(run-difference|use-size|timebar[\\/]scale|stores[\\/]addresses|http[\\/]headers)\.ts)$/,
    ],
    ['run-code', /timebar[\\/]run-code\.ts$/],
    [
      'icons',
      /lucide-react.*[\\/](circle-dashed|database|download|link-horizontal|plus|radio|redo-dot|rotate-ccw-clock|send|skip-forward|square-function)\.m?js$/,
    ],
  ] as const
).map(([name, test], i, all) => ({ name, test, priority: all.length - i }))

function testProjects(): TestProjectConfiguration[] {
  const files = testFiles().filter((file) => runnerOf(file) === 'node')
  return Object.entries(byIsolation(files)).map(([name, include]) => ({
    extends: true,
    test: { name, include, isolate: name === 'isolated' },
  }))
}

/** Without it, the bundler would call a plugin for each of the page's thousands of modules. */
const ONLY_VIRTUAL = { resolveId: { id: /^virtual:/ }, load: { id: /virtual:/ } }

/** The first load names some 300 files, and hashes do not compress. Only files of the same name have to differ in them. */
const HASHED = 'assets/[name]-[hash:7]'

/** By default, a class's name also has its line number, which would cost the first load another 600 bytes. */
const generateScopedName = (name: string, _file: string, css: string): string =>
  `_${name}_${hash('sha256', css.replaceAll('\r', ''), 'base64url').slice(0, 5)}`

const libraries = new BundledLibraries()

/** The mode `any-course` builds a page that gets its course afterwards. */
export default defineConfig(({ mode }) => ({
  plugins: [
    react(),
    oneLanguage(),
    separateZod(),
    gzipped(),
    ...[
      manual(),
      ...(mode === 'any-course' ? [anyCourse(), launcher()] : [lessons(), lessonPackages(), figures()]),
      projectPackages(),
    ].map((plugin) => withFilter(plugin, ONLY_VIRTUAL)),
    preloadLesson(),
    preloadImports(),
    sandboxWorker([libraries.plugin()]),
    libraries.plugin(),
    notices(libraries),
    offline(),
  ],
  // Relative addresses: dist/ works on any host and under any path.
  base: './',
  // Fetched by the set-up, without the packages that it is made of.
  resolve: { alias: { 'redoc/bundles': REDOC, 'faultline/world': `${ROOT}/src/course/lesson/world-kit.ts` } },
  css: { modules: { generateScopedName } },
  worker: { format: 'es', plugins: () => [libraries.plugin()] },
  build: {
    target: 'es2023',
    // Every browser that can run a lab preloads modules itself.
    modulePreload: { polyfill: false },
    // The editor is one large chunk that loads when a lesson is opened.
    chunkSizeWarningLimit: 6000,
    reportCompressedSize: false,
    // Whoever imports one name of these folders gets its file alone, not all that their index.ts names.
    rolldownOptions: {
      output: { codeSplitting: { groups }, chunkFileNames: `${HASHED}.js`, assetFileNames: `${HASHED}[extname]` },
      // The first build downloads the lessons' packages, for which it would print a page of timings.
      checks: { bundlerTimings: false },
      treeshake: {
        moduleSideEffects: [
          {
            test: /\/src\/(?:lib|contract|lab\/reload|views\/reducers|page\/(?:design|.+\/stores))\/.*\.tsx?$|\/src\/page\/\w+\/(?:index\.ts|hooks\.tsx)$/,
            sideEffects: false,
          },
        ],
      },
    },
  },
  // Vitest would leave one core idle: of two, half the machine. The times are for one that is slow and busy: only what
  // hangs meets them.
  test: {
    maxWorkers: '100%',
    projects: mode === 'test' ? testProjects() : [],
    environment: 'node',
    setupFiles: ['tests/setup.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
}))
