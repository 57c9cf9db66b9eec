import fs from 'node:fs'
import path from 'node:path'
import { importsIn } from '../../src/cli/system/imports.ts'
import { ROOT } from '../../src/cli/system/paths.ts'

/**
 * Source files whose state outlives a test: the virtual platform replaces the clocks of its whole process, the page has
 * a few global stores, and the command remembers what it has said and listens for signals.
 */
const STATEFUL = /^src\/(process\/virtual-clocks\.ts|page\/(app|ui)\/|cli\/(print|interrupt)\.ts)/
/** Code in a test or its helpers that changes its process. */
const CHANGES_PROCESS =
  /\bvi\.(?!fn\b)|\bglobalThis\b|\bprocess\.(env\S* \S*= |chdir)|delete process\.|configureGlobal|@vitest-environment/

type Read = (file: string) => string

const readFile: Read = (file) => {
  const absolute = path.join(ROOT, file)
  return fs.existsSync(absolute) ? fs.readFileSync(absolute, 'utf8') : ''
}

/**
 * Returns the test files that can share a process, because nothing that they import leaves state behind. Starting a
 * process and importing the sources takes longer than most files' tests.
 */
export function sharingAProcess(tests: readonly string[], read: Read = readFile): string[] {
  const importers = new Map<string, string[]>(tests.map((file) => [file, []]))
  const isolated = new Set<string>()
  for (const file of importers.keys()) {
    const text = read(file)
    if (STATEFUL.test(file) || (file.startsWith('tests/') && CHANGES_PROCESS.test(text))) isolated.add(file)
    else
      for (const imported of importsIn(file, text)) importers.set(imported, [...(importers.get(imported) ?? []), file])
  }
  for (const file of isolated) for (const importer of importers.get(file)!) isolated.add(importer)
  return tests.filter((file) => !isolated.has(file))
}
