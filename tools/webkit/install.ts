/**
 * Installs a WebKit with JSPI for the tests, on a Debian or Ubuntu whose own is older than 2.54. It downloads Debian
 * 13's packages and unpacks them into the user's cache folder, so it needs no root and changes nothing in the system.
 *
 *     node tools/webkit/install.ts                  from the Debian mirrors in apt's settings
 *     node tools/webkit/install.ts --mirror URL     from this Debian mirror
 */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { inside, UNPACKED } from './unpacked.ts'

const PACKAGES = ['webkitgtk-webdriver', 'libglib2.0-bin', 'fonts-dejavu-core']
/** Debian 13's suite in each of Debian's archives, by label. New versions of WebKit arrive as security updates. */
const SUITES: Readonly<Record<string, string>> = { Debian: 'trixie', 'Debian-Security': 'trixie-security' }
const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg'
/** The caches that the packages' own scripts would have made. */
const CACHES = [
  ['glib-compile-schemas', '/usr/share/glib-2.0/schemas'],
  ['update-mime-database', '/usr/share/mime'],
]

/** Returns `URL SUITE` for each of Debian's archives that this machine uses. */
function sourcesOfMachine(): string[] {
  const targets = execFileSync('apt-get', ['indextargets', '--format', '$(REPO_URI)|$(LABEL)'], { encoding: 'utf8' })
  const sources = [...new Set(targets.split('\n'))].flatMap((line) => {
    const [mirror, label = ''] = line.split('|')
    return label in SUITES ? [`${mirror} ${SUITES[label]}`] : []
  })
  if (sources.length === 0)
    throw new Error('apt knows no Debian mirror. On Debian, run apt-get update. Elsewhere, name one with --mirror URL.')
  return sources
}

/** Downloads the packages and all their dependencies, with an apt that believes nothing is installed. */
function download(sources: readonly string[], work: string): string[] {
  const at = (name: string) => path.join(work, name)
  for (const folder of ['lists/partial', 'archives/partial', 'empty']) fs.mkdirSync(at(folder), { recursive: true })
  fs.writeFileSync(at('status'), '')
  fs.writeFileSync(at('sources.list'), sources.map((each) => `deb [signed-by=${KEYRING}] ${each} main\n`).join(''))
  // The machine's hooks would act on the machine's own packages.
  fs.writeFileSync(at('apt.conf'), '#clear APT::Update;\n')
  const options = Object.entries({
    'Dir::State': work,
    'Dir::State::status': at('status'),
    'Dir::Cache': work,
    'Dir::Etc::SourceList': at('sources.list'),
    'Dir::Etc::SourceParts': at('empty'),
    'Dir::Etc::PreferencesParts': at('empty'),
    'APT::Sandbox::User': os.userInfo().username,
  }).flatMap(([name, value]) => ['-o', `${name}=${value}`])
  const apt = (...args: string[]) =>
    execFileSync('apt-get', ['-qq', '-c', at('apt.conf'), ...options, ...args], { stdio: 'inherit' })
  apt('update', '--error-on=any')
  apt('install', '--download-only', '--no-install-recommends', ...PACKAGES)
  return fs.globSync('archives/*.deb', { cwd: work }).map(at)
}

function install(mirror: string | undefined): void {
  if (![KEYRING, '/usr/bin/bwrap'].every((file) => fs.existsSync(file)))
    throw new Error('First run: sudo apt-get install bubblewrap debian-archive-keyring xvfb xauth')
  const base = mirror?.replace(/\/$/, '')
  const sources = base
    ? [`${base} ${SUITES['Debian']}`, `${base}-security ${SUITES['Debian-Security']}`]
    : sourcesOfMachine()
  const work = `${UNPACKED}.next`
  fs.rmSync(work, { recursive: true, force: true })
  const root = path.join(work, 'root')
  console.log('Downloading WebKitGTK')
  const packages = download(sources, work)
  console.log(`Unpacking ${packages.length} packages`)
  for (const file of packages) execFileSync('dpkg-deb', ['--extract', file, root])
  for (const command of CACHES) execFileSync('bwrap', [...inside(root), ...command], { stdio: 'pipe' })
  fs.rmSync(UNPACKED, { recursive: true, force: true })
  fs.renameSync(root, UNPACKED)
  fs.rmSync(work, { recursive: true })
  console.log(`WebKitGTK is in ${UNPACKED}`)
}

try {
  install(parseArgs({ options: { mirror: { type: 'string' } } }).values.mirror)
} catch (error) {
  console.error(`WebKit was not installed. ${(error as Error).message}`)
  process.exitCode = 1
}
