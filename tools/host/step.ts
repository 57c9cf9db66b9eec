import path from 'node:path'
import { sha256File } from '../../src/node/system/files.ts'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { hashImports, type Step } from '../steps.ts'
import { ENTRIES, INSTEAD } from './programs.ts'

/** What a site has of the package faultline-host. */
export const HOST = path.join(CACHE, 'host')

const FILES = ['package.json', 'package-lock.json', 'LICENSE', 'tools/host/README.md']

export const hostStep = (): Step => ({
  name: 'Host',
  inputs: [
    ...hashImports([...Object.values(ENTRIES), ...Object.values(INSTEAD), 'tools/host/package.ts']),
    ...FILES.map((file) => sha256File(path.join(ROOT, file))),
  ],
  outputs: [path.join(HOST, 'files.json')],
  // Imported here because Vite is slow to load, and most builds have nothing to do.
  run: async () => (await import('./package.ts')).addHost(HOST),
})
