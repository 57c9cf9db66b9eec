import fs from 'node:fs'
import path from 'node:path'
import { listImports, findReachable } from '../../src/node/system/imports.ts'
import { ROOT } from '../../src/node/system/paths.ts'

/** The virtual platform replaces the clocks of its whole process, once and for good. */
const PLATFORM = 'src/process/virtual-clocks.ts'
/** A module of the page has state if it declares a variable, a store or an empty collection at its top level. */
const HAS_STATE = /^(?:export )?(?:let |const \w+ = (?:create(?!Context)|new (?:Map|Set)\b.*\(\)$))/m
/** Code in a test or its helpers that changes its process. Vitest undoes `setConfig` after each file. */
const CHANGES_PROCESS =
  /\bvi\.(?!(?:fn|setConfig|waitFor)\b)|\bglobalThis\b|\bprocess\.(env\S* \S*= |chdir)|delete process\.|configureGlobal|setFlagsFromString|@vitest-environment/
/** Fetching packages starts pip, which a process can no longer do once it has the virtual platform. */
const FETCHES_PACKAGES = /\bpackagesIn: |\bfindPip\(/

/**
 * `shared` files leave no state behind, so they run in one process. `sandbox` files install the virtual platform, and
 * run in another, where they also share the compiled interpreter. An `isolated` file gets a process of its own.
 */
export type Isolation = 'shared' | 'sandbox' | 'isolated'

type Read = (file: string) => string

const readFile: Read = (file) => {
  const absolute = path.join(ROOT, file)
  return fs.existsSync(absolute) ? fs.readFileSync(absolute, 'utf8') : ''
}

/** Groups test files by what they import. Starting a process and importing the sources takes longer than most tests. */
export function byIsolation(tests: readonly string[], read: Read = readFile): Partial<Record<Isolation, string[]>> {
  const importers = new Map<string, string[]>(tests.map((file) => [file, []]))
  const stateful: string[] = []
  const installing: string[] = []
  for (const file of importers.keys()) {
    const text = read(file)
    const isTest = file.startsWith('tests/')
    if (
      isTest
        ? CHANGES_PROCESS.test(text) || FETCHES_PACKAGES.test(text)
        : /^src\/page\/(?!.*\/stores\/)/.test(file) && HAS_STATE.test(text)
    )
      stateful.push(file)
    if (isTest && /\binstallPlatform\(/.test(text)) installing.push(file)
    for (const imported of listImports(file, text)) importers.set(imported, [...(importers.get(imported) ?? []), file])
  }
  const using = (files: string[]): Set<string> => findReachable(files, (file) => importers.get(file) ?? [])
  const [hasState, installs, mayInstall] = [using(stateful), using(installing), using([PLATFORM])]
  return Object.groupBy(tests, (file): Isolation => {
    if (hasState.has(file)) return 'isolated'
    if (installs.has(file)) return 'sandbox'
    return mayInstall.has(file) ? 'isolated' : 'shared'
  })
}
