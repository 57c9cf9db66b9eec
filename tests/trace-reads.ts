import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { ROOT } from '../src/node/system/paths.ts'

/**
 * Notes which lessons, pages, fixtures and sources this process opens, so that the runner can tell if a job's
 * inputs lack one. Each line of the file that TEST_READS names has the test file (TEST_FILE), a tab, and the path.
 * Reading any course opens all archives of editions, but uses only those of its own lessons.
 */
const WATCHED = /^(?:lessons\/[^/]+\/[^/]+\/(?!editions\.jsonl)|(?:docs|tests|deploy|\.ci|\.github)\/|[^/]+\.md$)/
/** The product hashes all its sources for its version, so these count only if a test opens them itself. */
const SOURCES = /^(?:src|tools|bench)\//
const INSTALLED = Symbol.for('faultline.trace-reads')
const log = process.env['TEST_READS']
const noted = new Set<string>()

/** The frames are those of this function, `note`, the wrapper, and its caller. */
const isCalledByTest = (): boolean => /[\\/]tests[\\/]/.test(new Error().stack?.split('\n')[4] ?? '')

function note(file: unknown): void {
  const name = file instanceof URL && file.protocol === 'file:' ? fileURLToPath(file) : file
  if (typeof name !== 'string') return
  const relative = path.relative(ROOT, name).replaceAll(path.sep, '/')
  const line = `${process.env['TEST_FILE']}\t${relative}\n`
  if (noted.has(line) || !(WATCHED.test(relative) || (SOURCES.test(relative) && isCalledByTest()))) return
  noted.add(line)
  fs.appendFileSync(log!, line)
}

const noting = <F extends (file: never, ...more: never[]) => unknown>(read: F): F =>
  ((file, ...more) => {
    note(file)
    return read(file, ...more)
  }) as F

if (log && !(INSTALLED in fs)) {
  Object.assign(fs, { [INSTALLED]: true, readFileSync: noting(fs.readFileSync) })
  Object.assign(fs.promises, { readFile: noting(fs.promises.readFile) })
  syncBuiltinESMExports()
}
