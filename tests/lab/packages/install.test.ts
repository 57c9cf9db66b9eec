import { createHash } from 'node:crypto'
import { gzipSync, strToU8, unzipSync, zipSync } from 'fflate'
import { packTar } from 'modern-tar'
import { afterEach, describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { IndexClient, type Network } from '../../../src/lab/packages/install/index-client.ts'
import { install } from '../../../src/lab/packages/install/install.ts'
import { buildPackageReport } from '../../../src/lab/packages/report.ts'
import { withSitePackages, type DownloadedPackage, type Site } from '../../../src/lab/packages/site.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { wheel } from '../../cli/wheels.ts'
import { sha256, startIndex, type MockIndex, type Upload } from './mock-index.ts'

const NOW = Date.UTC(2026, 0, 1)
const LINUX = 'cp314-cp314-manylinux_2_28_x86_64'
const one = (name: string, version: string, listing: Upload[2] = {}, requires: string[] = []): Upload => [
  ...wheel(name, version, '', requires),
  listing,
]

let index: MockIndex
afterEach(() => index.close())

/** A browser profile with its own downloads, on a site whose sandbox has fastapi and httpx. */
function browser() {
  const archives = new Map<string, Uint8Array>()
  const downloaded: DownloadedPackage[] = []
  const waits: number[] = []
  const state = { isOnline: true }
  const site = (): Site => ({
    here: [
      { name: 'fastapi', version: '0.168.0' },
      { name: 'httpx', version: '0.29.0', requires: ['h2; extra == "http2"'] },
    ],
    packages: [],
    downloaded: [...downloaded],
    get: async (key) => archives.get(key)!,
  })
  const network: Network = {
    fetch: (url, init) => (state.isOnline ? fetch(url, init) : Promise.reject(new TypeError('Failed to fetch'))),
    wait: async (ms) => void waits.push(ms),
    now: () => NOW,
    isOnline: () => state.isOnline,
  }
  const keep = async (about: DownloadedPackage, archive: Uint8Array) => {
    downloaded.push(about)
    return Boolean(archives.set(about.key, archive))
  }
  return {
    state,
    waits,
    downloaded,
    lab: (files: Files, use: 'project' | 'lesson' = 'project') =>
      withSitePackages(files, readLab(files).lab!, site(), use),
    report: (files: Files, host: string | null = index.host) =>
      buildPackageReport(files, readLab(files).lab!, site(), host),
    async install(files: Files) {
      const client = new IndexClient(index.url, network, () => {})
      const done = await install(files, readLab(files).lab!, { site: site(), index: client, keep, onProgress() {} })
      return {
        files: done.lock === null ? files : { ...files, 'faultline.lock': done.lock },
        installed: done.installed.map(({ name, version }) => `${name} ${version}`),
        problems: done.problems.map(({ file, line, message }) => `${file}:${line}: ${message}`),
      }
    },
  }
}

const project = (requirements: string): Files => ({
  'compose.yaml': 'services:\n  api: {build: ./api, command: python main.py}\n  cache: {image: redis}\n',
  'api/requirements.txt': requirements,
  'api/main.py': '',
})

async function installing(requirements: string, uploads: Upload[], settings: Partial<MockIndex> = {}) {
  index = Object.assign(await startIndex(uploads), settings)
  return browser().install(project(requirements))
}

async function source(name: string, files: Record<string, string>): Promise<Upload> {
  const entries = Object.entries({ 'PKG-INFO': `Name: ${name}\nVersion: 1.0\n`, ...files }).map(([path, body]) => ({
    header: { name: `${name}-1.0/${path}`, size: body.length },
    body,
  }))
  return [`${name}-1.0.tar.gz`, gzipSync(await packTar(entries))]
}

describe.each(['json', 'html'] as const)('[PG15] an index that speaks %s', (format) => {
  it('gives dependencies and extras, but nothing that a marker rules out or that the sandbox has', async () => {
    const needs = ['deep>=2', 'fastapi', 'windows; sys_platform == "win32"', 'fast; extra == "fast"', 'x; extra == "x"']
    const uploads = [one('top_level', '1.0', {}, needs), one('deep', '2.1'), one('fast', '3'), one('h2', '4')]
    const { installed, problems } = await installing('Top.Level[fast]\nhttpx[http2]\n', uploads, { format })
    expect([installed.sort(), problems]).toEqual([['deep 2.1', 'fast 3', 'h2 4', 'top-level 1.0'], []])
    expect(index.requests.filter((line) => line.includes('/simple/'))).toHaveLength(4)
  })

  it.each([
    ['a', 'a 1.10'],
    ['a<1.10', 'a 1.9'],
    ['a==2.0', 'a 2.0'],
    ['a>=1.0b1', 'a 4.0rc1'],
    ['a>3', 'a 4.0rc1'],
  ])('resolves %s to %s among yanked, early and unsuitable releases', async (requirement, expected) => {
    const uploads = [
      ...[one('a', '1.10', { requiresPython: '>=3.6.*' }), one('a', '1.9'), one('a', '2.0', { yanked: 'broken' })],
      ...[one('a', '3.0', { requiresPython: '>=3.8, <3.14' }), one('a', '4.0rc1')],
    ]
    expect((await installing(requirement, uploads, { format })).installed).toEqual([expected])
  })

  it.each([
    ['a wrong hash', { sha256: 'f'.repeat(64) }, 'a-1.0-py3-none-any.whl does not match its SHA-256 hash'],
    ['no hash', { sha256: '' }, 'the package index gives no SHA-256 hash for it'],
  ])('is refused a file with %s', async (_, listing, words) => {
    index = Object.assign(await startIndex([one('a', '1.0', listing), one('b', '1.0')]), { format })
    const profile = browser()
    const { problems, files } = await profile.install(project('b\na\n'))
    expect(problems).toEqual([expect.stringContaining(`api/requirements.txt:2: a was not installed: ${words}`)])
    expect(profile.downloaded.map(({ name }) => name)).toEqual(['b'])
    expect(files['faultline.lock']).not.toContain('a==')
  })
})

describe('[PG15] installing', () => {
  it.each([
    [true, ['a-1.0', 'b-1.0']],
    ['announced', ['a-1.0', 'a-2.0', 'b-1.0']],
    [false, ['a-1.0', 'a-2.0', 'b-1.0']],
  ] as const)('with metadata %s downloads %j', async (metadata, wheels) => {
    const uploads = [one('a', '1.0'), one('a', '2.0'), one('b', '1.0', {}, ['a<2'])]
    expect((await installing('a\nb\n', uploads, { metadata })).installed).toEqual(['a 1.0', 'b 1.0'])
    expect(index.requests.flatMap((line) => /files\/(.*)-py3.*whl$/.exec(line)?.slice(1) ?? []).sort()).toEqual(wheels)
  })

  it('heeds a Requires-Python that only the metadata has', async () => {
    const metadata = strToU8('Name: a\nVersion: 2.0\nRequires-Python: >=3.15\n')
    const later: Upload = ['a-2.0-py3-none-any.whl', zipSync({ 'a-2.0.dist-info/METADATA': metadata })]
    expect((await installing('a', [one('a', '1.0'), later])).installed).toEqual(['a 1.0'])
  })

  it('takes the file that a --hash names', async () => {
    const uploads = [one('a', '1.0'), one('a', '2.0')]
    const line = `a>=1 \\\n  --hash=sha256:${'0'.repeat(64)} \\\n  --hash=sha256:${sha256(uploads[0]![1])}\n`
    expect((await installing(line, uploads)).installed).toEqual(['a 1.0'])
  })

  it('unpacks a source archive that needs no build, and the Python files of a package with optional C', async () => {
    const uploads = [await source('plain', { 'plain.py': '' }), wheel('msgpack', '1.1', '', [], LINUX)]
    expect((await installing('plain\nmsgpack\n', uploads)).installed).toEqual(['plain 1.0', 'msgpack 1.1'])
  })

  it('explains each line that it cannot install', async () => {
    // An entry has to be large enough to unpack to what it claims, or the wheel is refused as damaged.
    const bomb = wheel('bomb', '1.0', createHash('shake256', { outputLength: 200_000 }).digest('base64'))
    const view = new DataView(bomb[1].buffer)
    view.setUint32(view.getUint32(bomb[1].length - 6, true) + 24, 200e6, true)
    const uploads: Upload[] = [
      ...[wheel('native', '1.0', '', [], LINUX), wheel('once', '2.0', '', [], LINUX), one('once', '1.0')],
      ...[
        await source('csource', { 'speed.c': '' }),
        one('wrapper', '1.0', {}, ['inner']),
        wheel('inner', '1', '', [], LINUX),
      ],
      ...[
        one('old', '1.0'),
        one('future', '1.0', { requiresPython: '>=3.20' }),
        one('gone', '1.0', { yanked: 'oops' }),
      ],
      ...[one('huge', '1.0', { size: 30e6 }), bomb, one('hashed', '1.0')],
      ['torn-1.0-py3-none-any.whl', strToU8('no zip')],
      ['liar-1.0-py3-none-any.whl', wheel('other', '1.0', '')[1]],
    ]
    const lines = {
      native: 'it is compiled for other machines. Use a package written in pure Python, or download the project',
      once: 'Its last release in pure Python is once==1.0',
      csource: 'only its source, and that has parts to compile (speed.c). Use a package',
      wrapper: 'inner, which wrapper asks for, cannot run here',
      'old>=2': 'has no version >=2. The newest is 1.0',
      future: 'needs Python >=3.20, but the sandbox has Python 3.14',
      gone: 'withdrawn (yanked) by its author. To install it anyway, write gone==1.0',
      huge: "larger than the page's limit of 25 MB",
      bomb: 'unpacks to more than 100 MB',
      [`hashed --hash=sha256:${'0'.repeat(64)}`]: 'has no file that matches a --hash',
      torn: 'is damaged',
      liar: 'does not contain that package',
      fastpai: 'is not on the package index. Check the spelling: you may mean fastapi',
      json: 'is part of Python',
      pandas: 'compute with NumPy',
    }
    const { problems, installed } = await installing(Object.keys(lines).join('\n'), uploads, { metadata: false })
    Object.values(lines).forEach((words, i) =>
      expect(problems.find((problem) => problem.startsWith(`api/requirements.txt:${i + 1}: `))).toContain(words),
    )
    expect(installed).toEqual(['wrapper 1.0'])
    expect(index.requests.join()).not.toMatch(/huge-1|pandas/)
  })
})

describe('[PG16] a busy index', () => {
  const tried = async (...errors: MockIndex['errors']) => {
    index = Object.assign(await startIndex([one('a', '1.0')]), { errors })
    const profile = browser()
    const outcome = await profile.install(project('a')).then(({ installed }) => installed.join(), String)
    return [outcome.replace(index.host, 'HOST'), profile.waits]
  }

  it('is tried again after the time that it names, or after growing pauses', async () => {
    const date = new Date(NOW + 5000).toUTCString()
    const errors = [{ status: 429, retryAfter: '7' }, { status: 503, retryAfter: date }, { status: 429 }]
    expect(await tried(...errors)).toEqual(['a 1.0', [7000, 5000, 4000]])
  })

  it('is left alone if it asks for a long wait', async () => {
    expect(await tried({ status: 429, retryAfter: '600' })).toEqual([
      'Error: HOST is limiting requests (429). Try again in 10 minutes.',
      [],
    ])
  })

  it('gets four attempts', async () => {
    expect(await tried(...Array.from({ length: 9 }, () => ({ status: 502 })))).toEqual([
      'Error: HOST is having trouble (502). Try again in 1 minute.',
      [1000, 2000, 4000],
    ])
  })

  it('that wants a login gets none', async () => {
    expect((await tried({ status: 401 }))[0]).toContain('never signs in')
  })
})

describe('[PG16] the lock', () => {
  it('gives another browser the same bytes, although a newer release is out', async () => {
    index = await startIndex([one('a', '1.0', {}, ['b']), one('b', '1.0')])
    const [first, second] = [browser(), browser()]
    const { files } = await first.install(project('fastapi\na\nruff\n'))
    expect(files['faultline.lock']).toContain(`a==1.0 --hash=sha256:${sha256(index.uploads[0]![1])}\n`)
    expect((await first.report(files)).services[0]!.packages.map(({ state }) => state)).toEqual([
      'built in',
      'installed',
      'skipped',
    ])
    index.uploads.push(one('a', '2.0'), one('b', '2.0'))
    expect((await second.report(files)).missing).toEqual(['a'])
    expect((await second.install(files)).files).toBe(files)
    const lab = await second.lab(files)
    expect(lab).toEqual(await first.lab(files))
    expect(Object.keys(unzipSync(lab.packages![lab.services[0]!.packages![0]!]!))).toContain('a/__init__.py')
  })

  it('remembers a compiled dependency, but not a name that may be misspelt', async () => {
    const { files } = await installing('a\nhumanzie\n', [one('a', '1.0', {}, ['b>1']), wheel('b', '2', '', [], LINUX)])
    const profile = browser()
    expect((await profile.install(files)).problems[0]).toContain('you may mean humanize')
    const { missing, problems } = await profile.report(files)
    expect([missing, problems]).toMatchObject([
      ['humanzie'],
      [{ line: 1, message: expect.stringContaining('compiled') }],
    ])
  })

  it('refuses a file that the index has replaced', async () => {
    const { files } = await installing('a', [one('a', '1.0')])
    index.uploads = [wheel('a', '1.0', 'changed = True')]
    expect((await browser().install(files)).problems[0]).toContain('a is locked to a file of version 1.0')
  })

  it('is written offline from what the browser has', async () => {
    index = await startIndex([one('a', '1.0', {}, ['b']), one('b', '1.0'), one('c', '1.0')])
    const profile = browser()
    await profile.install(project('a'))
    profile.state.isOnline = false
    expect((await profile.report(project('a>=1'))).missing).toEqual(['a'])
    expect((await profile.install(project('a>=1'))).installed).toEqual(['a 1.0', 'b 1.0'])
    await expect(profile.install(project('c'))).rejects.toThrow('You are offline')
  })
})

it('[PG14] a lesson gets no downloaded package, and a site without an index says so', async () => {
  index = await startIndex([one('a', '1.0')])
  const profile = browser()
  const { files } = await profile.install(project('a'))
  expect((await profile.lab(files, 'lesson')).packages).toBeUndefined()
  const { missing, problems } = await profile.report(project('a'), null)
  expect([missing, problems[0]!.message]).toEqual([[], expect.stringContaining('this site has no package index')])
})

it('[P14] [PG15] a page installs another version of a built-in package, and runs its own until then', async () => {
  index = await startIndex([one('httpx', '0.19.0', {}, ['deep']), one('deep', '2.1')])
  const page = browser()
  const before = project('httpx==0.19.0\nfastapi==0.95\n')
  expect((await page.report(before)).missing).toEqual(['httpx', 'fastapi'])
  expect((await page.lab(before)).services[0]).not.toHaveProperty('pins')

  const { files, installed } = await page.install(before)
  expect(installed).toEqual(['httpx 0.19.0', 'deep 2.1'])
  expect((await page.report(files)).missing).toEqual([])
  const { services, notes } = await page.lab(files)
  expect(services[0]!.pins!.replacing).toEqual({ httpx: services[0]!.packages![0] })
  expect(notes).toEqual([expect.stringContaining('requirements.txt:2: fastapi 0.168.0 runs instead of fastapi==0.95')])
  expect((await page.lab(files, 'lesson')).packages).toBeUndefined()
})
