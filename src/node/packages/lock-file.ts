import fs from 'node:fs'
import { LOCK } from '../system/paths.ts'

/** One locked package: the exact file that pip must fetch. */
export interface LockedWheel {
  name: string
  version: string
  file: string
  sha256: string
}

/** The name of Pyodide 314's platform on the package index. */
const PLATFORM = 'pyemscripten_2026_0_wasm32'
export const PYTHON = '3.14'

/**
 * The kinds of wheels, the best first. `foreign` wheels are made for Linux, and only their pure-Python parts are used.
 * (PyYAML and MarkupSafe have wheels neither for this platform nor for any, but both work without their C part.)
 */
export const SOURCES = {
  any: ['--platform', 'any', '--implementation', 'py', '--abi', 'none'],
  wasm: ['--platform', PLATFORM, '--implementation', 'cp', '--abi', 'cp314', '--abi', 'abi3', '--abi', 'none'],
  foreign: [
    '--platform',
    'manylinux_2_28_x86_64',
    '--platform',
    'manylinux2014_x86_64',
    '--implementation',
    'cp',
    '--abi',
    'cp314',
    '--abi',
    'abi3',
    '--abi',
    'none',
  ],
} as const
export type Source = keyof typeof SOURCES

export function classifyWheel(wheelFile: string): Source {
  if (wheelFile.endsWith('-none-any.whl')) return 'any'
  return wheelFile.includes('emscripten') ? 'wasm' : 'foreign'
}

const ENTRY =
  /^# (?<file>\S+\.whl)\n(?<name>[a-z0-9-]+)==(?<version>\S+) \\\n {4}--hash=sha256:(?<sha256>[0-9a-f]{64})$/gm

export function parseLock(written: string): LockedWheel[] {
  const text = written.replaceAll('\r\n', '\n')
  const wheels = [...text.matchAll(ENTRY)].map((match) => match.groups as unknown as LockedWheel).map((g) => ({ ...g }))
  const pinned = text.split('\n').filter((line) => /^[a-z0-9-]+==/.test(line)).length
  if (wheels.length === 0 || wheels.length !== pinned)
    throw new Error(
      `python/requirements.lock: ${pinned} packages pinned but ${wheels.length} with a file name and hash. Run \`npm run lock\` to write it anew.`,
    )
  return wheels
}

export const readLock = (): LockedWheel[] => parseLock(fs.readFileSync(LOCK, 'utf8'))

export function formatLock(wheels: LockedWheel[]): string {
  const head = `# Written by \`npm run lock\` from requirements.in, for Python ${PYTHON} on ${PLATFORM}. Do not edit.\n`
  const sorted = [...wheels].sort((a, b) => (a.name < b.name ? -1 : 1))
  return head + sorted.map((w) => `# ${w.file}\n${w.name}==${w.version} \\\n    --hash=sha256:${w.sha256}\n`).join('')
}
