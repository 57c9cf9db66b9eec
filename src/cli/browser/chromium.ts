import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { installedApps } from './installed-apps.ts'

/** The usual names of Chromium. CHROMIUM_PATH can name another program. */
const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome']
/** Edge comes last, but every Windows has it. */
const PLACES = [
  ...installedApps('Google Chrome.app/Contents/MacOS/Google Chrome', 'Google/Chrome/Application/chrome.exe'),
  ...installedApps('Chromium.app/Contents/MacOS/Chromium', 'Chromium/Application/chrome.exe'),
  ...installedApps('Microsoft Edge.app/Contents/MacOS/Microsoft Edge', 'Microsoft/Edge/Application/msedge.exe'),
]

/**
 * A container gives Chromium neither a user namespace nor a GPU. Google's services are switched off, because no test
 * needs them.
 */
export const CHROMIUM_FLAGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
]

function onPath(name: string): string | null {
  const found = spawnSync(process.platform === 'win32' ? 'where' : 'which', [name], { encoding: 'utf8' })
  return found.status === 0 ? (found.stdout.split('\n')[0] ?? '').trim() : null
}

export function findChromium(): string | null {
  const named = process.env['CHROMIUM_PATH']
  if (named) {
    if (!fs.existsSync(named)) throw new Error(`CHROMIUM_PATH=${named}: there is no such file`)
    return named
  }
  return NAMES.map(onPath).find((found) => found !== null) ?? PLACES.find((place) => fs.existsSync(place)) ?? null
}

const isDebian = (): boolean => fs.existsSync('/etc/debian_version') && onPath('apt-get') !== null

/** Finds Chromium. Installs Debian's package if it is missing and that is allowed. */
export function ensureChromium(): string {
  const found = findChromium()
  if (found !== null) return found
  if (isDebian() && process.getuid?.() === 0) {
    console.error('  Chromium: apt-get install chromium ...')
    spawnSync('apt-get', ['update', '-q'], { stdio: ['ignore', 2, 2] })
    spawnSync('apt-get', ['install', '-y', '-q', '--no-install-recommends', 'chromium'], {
      stdio: ['ignore', 2, 2],
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    })
    const installed = findChromium()
    if (installed !== null) return installed
  }
  throw new Error(
    'The browser tests need a Chromium and none was found. Install one (Debian: sudo apt install chromium), or name it: CHROMIUM_PATH=/path/to/chromium.',
  )
}
