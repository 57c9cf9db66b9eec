import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../../../src/node/system/files.ts'
import { ROOT } from '../../../../src/node/system/paths.ts'
import { isDeclared, WRITERS } from './inventory.ts'

/** sessionStorage is not among these: it ends with the tab, so it holds no work. */
const USES_STORAGE =
  /(localStorage[.[)]|(?<!sessionStorage)\.setItem\(|writeJson\(|indexedDB\.open|openDB[<(]|caches\.open|getDirectory\()/
const ADVICE = 'Add it to the backup (src/page/device/backup/stores/progress-transfer.ts) or declare it in inventory.ts'

const sources = ['page', 'runtime/local', 'lab', 'lib']
  .flatMap((folder) => listFiles(path.join(ROOT, 'src', folder)).map((name) => `${folder}/${name}`))
  .filter((name) => /\.tsx?$/.test(name))
  .map((name) => ({
    name,
    code: fs.readFileSync(path.join(ROOT, 'src', name), 'utf8').replace(/^\s*(\/?\*|\/\/).*/gm, ''),
  }))
const writers = sources.filter(({ code }) => USES_STORAGE.test(code))
const matches = (code: string, pattern: RegExp): string[] => [...code.matchAll(pattern)].map((match) => match[1]!)

it('[K18] every file that stores something in the browser is known, with its tables', () => {
  const tables = writers.map(({ name, code }) => [name, matches(code, /createObjectStore\('?(\w+)/g)])
  expect(Object.fromEntries(tables), ADVICE).toEqual(WRITERS)
})

it('[K18] every key and database is in a backup, or has a reason not to be', () => {
  const names = writers.flatMap(({ code }) => matches(code, /['`](faultline(?:[:-]\w+(?:-\w+)*)?)/g))
  expect(names).toContain('faultline:answers')
  expect(
    names.filter((name) => !isDeclared(name)),
    ADVICE,
  ).toEqual([])
})
