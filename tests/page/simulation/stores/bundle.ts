import path from 'node:path'
import { compileFunction } from 'node:vm'
import { build, type Plugin, type Rolldown } from 'vite'
import { ROOT } from '../../../../src/node/system/paths.ts'
import type { start } from './page.ts'

/** The modules of src/page that stand-ins.ts replaces, and those that no step of the simulation reaches. */
const REPLACED =
  /^virtual:(lessons|reviews)$|\/(local-runtime|locator|authoring|earlier-editions|early-text)\.tsx?$|(^\.|adapters)\/packages\.ts$/
const UNUSED =
  /^virtual:|\/(self-test\/adapters\/index|adapters\/in-page|experiment\/adapters\/tools|remote\/index|web-container|edition-world|export-project|package-installer|scaffold\/index|(defence|incidents)\/adapters\/(open|download))\.ts$/

const standIns: Plugin = {
  name: 'stand-ins',
  enforce: 'pre',
  resolveId(id, importer = '') {
    if (!/page[\\/](shell[\\/][^\\/]+$|.*adapters[\\/])/.test(importer)) return null
    if (REPLACED.test(id) && !id.includes('/stores/')) return path.join(import.meta.dirname, 'stand-ins.ts')
    return UNUSED.test(id) ? '\0unused' : null
  },
  load: (id) => (id === '\0unused' ? 'export default []' : null),
}

const output = (await build({
  configFile: false,
  root: ROOT,
  publicDir: false,
  logLevel: 'error',
  define: { 'process.env.NODE_ENV': '"production"' },
  plugins: [standIns],
  build: {
    write: false,
    minify: false,
    lib: { entry: path.join(import.meta.dirname, 'page.ts'), formats: ['iife'], name: 'page' },
  },
})) as Rolldown.RolldownOutput[]
const { code } = output[0]!.output[0]

let evaluate: ReturnType<typeof compileFunction> | undefined

/**
 * Evaluates the page's code anew, as a tab does. The globals are its parameters, so each tab has its own, and those of
 * this process stay as they are.
 */
export function loadPage(globals: Record<string, unknown>): { start: typeof start } {
  evaluate ??= compileFunction(`${code}\nreturn page`, Object.keys(globals), { filename: 'page.js' })
  return evaluate(...Object.values(globals)) as { start: typeof start }
}
