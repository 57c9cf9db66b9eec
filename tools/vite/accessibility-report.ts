import fs from 'node:fs'
import path from 'node:path'
import createMarkdownIt from 'markdown-it'
import type { Plugin } from 'vite'
import { ROOT } from '../../src/cli/system/paths.ts'
import { useScrollingTables } from '../../src/course/lesson/tables.ts'

const ID = 'virtual:accessibility-report'
const FILE = path.join(ROOT, 'docs/teaching/ACCESSIBILITY.md')

/** Provides the conformance report as HTML, so that a site has the report of the version that built it. */
export function accessibilityReport(): Plugin {
  return {
    name: 'faultline:accessibility-report',
    resolveId: (id) => (id === ID ? `\0${ID}` : null),
    load(id) {
      if (id !== `\0${ID}`) return null
      this.addWatchFile(FILE)
      const html = createMarkdownIt().use(useScrollingTables).render(fs.readFileSync(FILE, 'utf8'))
      return `export default ${JSON.stringify(html)}`
    },
  }
}
