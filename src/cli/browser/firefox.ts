import fs from 'node:fs'
import { installedApps } from './installed-apps.ts'

const PLACES = [
  '/usr/bin/firefox-esr',
  '/usr/bin/firefox',
  ...installedApps('Firefox.app/Contents/MacOS/firefox', 'Mozilla Firefox/firefox.exe'),
]

/** Returns the path of Firefox: FIREFOX_PATH, or one of the usual places. */
export function findFirefox(): string | null {
  const named = process.env['FIREFOX_PATH']
  if (named) {
    if (!fs.existsSync(named)) throw new Error(`FIREFOX_PATH=${named}: there is no such file`)
    return named
  }
  return PLACES.find((place) => fs.existsSync(place)) ?? null
}
