import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { GROUPS, lockOf, membersOf, type Group, type Locked } from '../../src/node/bootstrap/package-groups.mjs'
import { moveInto } from '../../src/node/bootstrap/packages.mjs'
import { listFiles } from '../../src/node/system/files.ts'
import { listImports, isScript, findReachable, collectSources } from '../../src/node/system/imports.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { pageSources } from '../../tools/site/page-steps.ts'
import { tempFolder } from '../tools/temp.ts'

const read = (file: string): string => fs.readFileSync(path.join(ROOT, file), 'utf8')
const locked = (JSON.parse(read('package-lock.json')) as { packages: Locked }).packages

/** Returns the packages of these groups that the files import. */
function importedOf(groups: Group[], files: string[], sourceOf = read): string[] {
  const members = groups.flatMap((group) => membersOf(locked, group))
  const imported = files.filter(isScript).flatMap((file) => {
    const code = sourceOf(file).replaceAll(/^import type [^']*'.*/gm, '')
    return [...code.matchAll(/(?:from |import\(? ?)'((?:@[\w.-]+\/)?\w[\w.-]*)['/]/g)].map(([, name]) => name!)
  })
  return [...new Set(imported)].filter((name) => members.includes(name))
}

const importedBy = (files: string[]): string[] => [
  ...findReachable(files, (file) => (isScript(file) ? listImports(file, read(file)) : [])),
]

describe('the groups of npm packages', () => {
  it('have each locked package once, at its place and with its hash', () => {
    const hashesIn = (lock: Locked): string[] =>
      Object.entries(lock).flatMap(([place, { version, integrity }]) =>
        place ? `${place} ${version} ${integrity}` : [],
      )
    expect(GROUPS.flatMap((group) => hashesIn(lockOf(locked, group))).sort()).toEqual(hashesIn(locked).sort())
  })

  it('need no install script, because none is run', () => {
    expect(Object.keys(locked).filter((place) => place && locked[place]!.hasInstallScript)).toEqual([])
  })

  it('name the usual address of an archive only if they are given a registry', () => {
    const place = 'node_modules/@noble/hashes'
    expect(lockOf(locked, 'set-up', 'https://example.com/npm/')[place]!.resolved).toBe(
      `https://example.com/npm/@noble/hashes/-/hashes-${locked[place]!.version}.tgz`,
    )
    expect(lockOf(locked, 'set-up')[place]!.resolved).toBeUndefined()
  })

  it('bring what the sandbox is made with first', () => {
    const steps = listFiles(path.join(ROOT, 'tools/sandbox')).map((name) => `tools/sandbox/${name}`)
    const early = [...steps, 'tools/site/lesson-packages-step.ts']
    const scripts = early.filter((file) => !file.endsWith('cluster-step.ts'))
    expect(importedOf(['page', 'tools'], importedBy(scripts))).toEqual([])
  })

  it('let `npm start` and the plan load with only the first', () => {
    const withoutLazy = (file: string): string => read(file).replaceAll(/\bimport\('[^']+'\)/g, '')
    const loaded = findReachable(['tools/start.ts', 'tools/plan/build-plan.ts', 'tools/plan/worker.ts'], (file) =>
      listImports(file, withoutLazy(file)),
    )
    expect(importedOf(['page', 'tools'], [...loaded], withoutLazy)).toEqual([])
  })

  it('bring what the page is made with before the tools', () => {
    expect(
      importedOf(['tools'], [...pageSources(), ...collectSources(ROOT, ['tools/sandbox/cluster-step.ts'])]),
    ).toEqual([])
  })

  it('are merged into one node_modules, where a package replaces what was left of it', () => {
    const from = tempFolder({ '@s/new/a': '', '.bin/new': '', 'half/whole': '' })
    const root = tempFolder({ 'node_modules/@s/old/a': '', 'node_modules/.bin/old': '', 'node_modules/half/left': '' })
    const to = path.join(root, 'node_modules')
    moveInto(from, to)
    expect(listFiles(to)).toEqual(['.bin/new', '.bin/old', '@s/new/a', '@s/old/a', 'half/whole'])
  })
})
