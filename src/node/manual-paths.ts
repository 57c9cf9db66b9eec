import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { manualReferences } from '../lib/manual.ts'

/** Where docs/ may be: this module is in dist/ of the host's package, and in src/node/ everywhere else. */
const ROOTS = ['..', '../..'].map((up) => path.resolve(path.dirname(fileURLToPath(import.meta.url)), up))

/** Replaces the pages that a message names by paths that open from the current folder. */
export function withManualPaths(message: string): string {
  return manualReferences(message).reduceRight((text, { from, to, file }) => {
    const found = ROOTS.map((root) => path.join(root, file)).find((one) => fs.existsSync(one))
    if (found === undefined) return text
    const relative = path.relative('.', found)
    const shown = relative.startsWith('..') ? found : relative
    return text.slice(0, from) + text.slice(from, to).replace(/^[^,]+/, () => shown) + text.slice(to)
  }, message)
}
