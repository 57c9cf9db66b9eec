import path from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../tools/temp.ts'

// No browser is on the PATH.
vi.mock('node:child_process', () => ({ spawnSync: () => ({ status: 1 }) }))

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  vi.resetModules()
})

const EDGE = 'x86/Microsoft/Edge/Application/msedge.exe'
const CHROME = 'user/Google/Chrome/Application/chrome.exe'

it.each([
  ['Edge if there is nothing else', [EDGE], EDGE],
  ["the user's own Chrome before Edge", [EDGE, CHROME], CHROME],
])('on Windows, finds %s', async (_, installed, expected) => {
  const disk = tempFolder(Object.fromEntries(installed.map((name) => [name, ''])))
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  vi.stubEnv('CHROMIUM_PATH', '')
  for (const [name, folder] of Object.entries({
    PROGRAMFILES: 'all',
    'PROGRAMFILES(X86)': 'x86',
    LOCALAPPDATA: 'user',
  }))
    vi.stubEnv(name, path.join(disk, folder))
  const { findChromium } = await import('../../src/cli/browser/chromium.ts')
  expect(findChromium()).toBe(path.join(disk, expected))
})
