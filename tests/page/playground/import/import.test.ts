import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toFileBytes, selectTextFiles, type Files } from '../../../../src/contract/files.ts'
import { selectPytestFiles, selectServiceFiles } from '../../../../src/contract/folder.ts'
import type { Lesson } from '../../../../src/contract/lesson.ts'
import { LIMITS } from '../../../../src/contract/limits.ts'
import { parseGitHubAddress } from '../../../../src/lib/github-address.ts'
import { buildExportedProject } from '../../../../src/page/playground/download/adapters/export-project.ts'
import { importProject } from '../../../../src/page/playground/import/adapters/import-project.ts'
import type { ImportSource, ImportWatcher } from '../../../../src/page/playground/import/stores/import.ts'
import { MockGitHub } from './mock-github.ts'
import { linkTo, SHOP, under, zipOf } from './projects.ts'

const site = async () => ({ here: [], packages: [], get: () => Promise.reject(new Error('nothing is fetched')) })

type Options = Partial<ImportWatcher> & { language?: string }

const run = (source: ImportSource, { language = 'en-GB', ...watcher }: Options = {}, github = new MockGitHub()) =>
  importProject(
    source,
    {
      signal: new AbortController().signal,
      progress: () => {},
      choose: (folders) => Promise.reject(new Error(`asked about ${folders.join()}`)),
      ...watcher,
    },
    { fetch: github.fetch, now: () => github.reset * 1000 - 23 * 60_000, language, site },
  )
const fromZip = (bytes: Uint8Array, options?: Options) =>
  run({ kind: 'zip', file: new File([new Uint8Array(bytes)], 'work.zip') }, options)
const fromFiles = (files: Parameters<typeof zipOf>[0], options?: Options) => fromZip(zipOf(files), options)
const pathsOf = (left: { path: string }[]) => left.map(({ path }) => path)

/** Changes each record of a zip's central directory. */
function patched(zip: Buffer, change: (record: Buffer) => void): Buffer {
  for (let at = zip.indexOf('PK\x01\x02'); at >= 0; at = zip.indexOf('PK\x01\x02', at + 4)) change(zip.subarray(at))
  return zip
}

describe('a zip', () => {
  it('[PG10] from Finder gives the project, and names what tools have added', async () => {
    const imported = await fromFiles({
      ...under('My shop/', { ...SHOP, '.DS_Store': '', '.venv/bin/x': '', 'env/pyvenv.cfg': '', 'env/bin/y': '' }),
      'My shop/.venv/bin/python': linkTo('/usr/bin/python3'),
      'My shop/web/node_modules/a/b.js': '',
      'My shop/cafe\u0301.png': Uint8Array.of(255, 0),
      '__MACOSX/My shop/._compose.yaml': '',
    })
    expect(imported).toMatchObject({ name: 'My shop', left: [], notes: [] })
    expect(imported.files).toEqual({ ...SHOP, 'caf\u00e9.png': { base64: '/wA=' } })
    expect(pathsOf(imported.skipped)).toEqual(['.DS_Store', '.venv/', '__MACOSX/', 'env/', 'web/node_modules/'])
  })

  it.each([
    ['de-DE', [0x81], 'ü'],
    ['ru', [0xef], 'я'],
    ['ja', [0x95, 0x5c], '表'],
  ])('[PG10] from Windows in %s has backslashes and a code page', async (language, bytes, letter) => {
    const zip = zipOf({ 'shop\\main.py': '', [`shop\\${'Q'.repeat(bytes.length)}.txt`]: 'x' })
    zip.set(bytes, zip.lastIndexOf('shop\\Q') + 5)
    const { files, notes } = await fromZip(zip, { language })
    expect(files).toEqual({ 'main.py': '', [`${letter}.txt`]: 'x' })
    expect(notes).toEqual([expect.stringContaining('how its file names are encoded')])
  })

  it('[PG10] names each file that it cannot take', async () => {
    const { files, left } = await fromFiles({
      ...SHOP,
      '../above.py': '',
      '/top.py': '',
      'C:\\drive.py': '',
      'a:b.txt': '',
      orders: '',
      shared: linkTo('orders'),
      'model.onnx': 'version https://git-lfs.github.com/spec/v1\noid sha256:ab\nsize 9\n',
      '.gitmodules': '[submodule "lib"]\n\tpath = vendor/lib\n',
    })
    expect(Object.keys(files)).toEqual(['.gitmodules', ...Object.keys(SHOP).sort()])
    expect(left.map(({ path, why }) => `${path}: ${why.split(/[;,]/)[0]}`)).toEqual([
      '../above.py: its path points outside the project',
      '/top.py: its path points outside the project',
      'C:/drive.py: its path points outside the project',
      'a:b.txt: its name is not valid on every system',
      'model.onnx: stored with Git LFS',
      'orders: a folder has the same name',
      'shared: a symbolic link',
      'vendor/lib: a Git submodule',
    ])
  })

  it.each([
    ['is empty', Buffer.alloc(0)],
    ['is not a zip. Choose', Buffer.from('<html>')],
    ['its format is gzip', Buffer.from([0x1f, 0x8b, 8])],
    ['is incomplete or damaged', zipOf(SHOP).subarray(0, 300)],
    ['is password-protected', patched(zipOf(SHOP), (record) => record.writeUInt16LE(1, 8))],
    ['other than Deflate', patched(zipOf(SHOP), (record) => record.writeUInt16LE(14, 10))],
    ['cannot be unpacked', patched(zipOf(SHOP), (record) => record.writeUInt32LE(5, 24))],
    ['no files to import in work.zip', zipOf({})],
  ])('[PG10] is refused with "%s"', async (message, bytes) => {
    await expect(fromZip(bytes)).rejects.toThrow(message)
  })

  it('[PG10] that is too large is refused before a file is unpacked', async () => {
    const progress = () => expect.unreachable()
    const large = patched(zipOf({ ...SHOP, a: '', b: '' }), (record) => record.writeUInt32LE(LIMITS.folderBytes, 24))
    await expect(fromZip(large, { progress })).rejects.toThrow('has 320 MB of files, and the limit is 256 MB')
    const many = Object.fromEntries(Array.from({ length: 20_001 }, (_, i) => [`f${i}`, new Uint8Array()]))
    await expect(fromZip(zipOf(many, { level: 0 }), { progress })).rejects.toThrow(
      '20,001 files, and the limit is 20,000',
    )
  })

  it('[PG10] gives back any files unchanged', async () => {
    const files = fc.dictionary(fc.stringMatching(/^[a-zé日 ]{1,6}\.dat$/), fc.uint8Array(), { minKeys: 1 })
    await fc.assert(
      fc.property(files, fc.constantFrom(0, 6), async (given, level) => {
        const read = await fromZip(zipOf(under('top/', given), { level }))
        expect(Object.fromEntries(Object.entries(read.files).map(([path, file]) => [path, toFileBytes(file)]))).toEqual(
          given,
        )
      }),
      { seed: 1, numRuns: 25 },
    )
  })

  it('[PG10] that is cut or has a changed byte never gives a changed file', async () => {
    const zip = zipOf({ 'main.py': SHOP['orders/main.py'] })
    await fc.assert(
      fc.property(fc.nat(zip.length - 1), fc.nat(255), async (at, flip) => {
        const read = await fromZip(flip < 40 ? zip.subarray(0, at) : zip.with(at, zip[at]! ^ flip)).catch(
          (error: Error) => void expect(error.message).toContain('work.zip'),
        )
        for (const file of Object.values(read?.files ?? {})) expect(file).toBe(SHOP['orders/main.py'])
      }),
      { seed: 2, numRuns: 150 },
    )
  })
})

describe('the folder that becomes the project', () => {
  it('[PG11] is the only one with a lab, and what lies outside it is named', async () => {
    const imported = await fromFiles(
      under('shop-main/', {
        ...under('src/lab/', SHOP),
        'src/a.md': '',
        'docs/a/b.md': '',
        '.devcontainer/compose.yaml': '',
      }),
    )
    expect(imported).toMatchObject({ name: 'shop', notes: [] })
    expect(imported.files).toEqual(SHOP)
    expect(pathsOf(imported.left)).toEqual(['.devcontainer/', 'docs/', 'src/a.md'])
  })

  it('[PG11] is chosen by the learner if there are several', async () => {
    const files = { ...under('one/', SHOP), ...under('two/', SHOP), 'two/note.txt': '' }
    await expect(fromFiles(files)).rejects.toThrow('asked about one,two')
    expect(await fromFiles(files, { choose: async () => 'two' })).toMatchObject({
      name: 'two',
      files: { 'note.txt': '' },
      left: [],
    })
    expect((await fromFiles(files, { choose: async () => null })).files).toEqual(files)
    await expect(fromFiles({ 'backend/app/main.py': '', 'README.md': '' })).rejects.toThrow('asked about backend')
  })

  it('[PG11] includes the code that a Compose file builds from above its own folder', async () => {
    const { 'compose.yaml': compose, ...code } = SHOP
    const files = { ...code, 'deploy/local/compose.yaml': compose.replace('./orders', '../../orders') }
    const imported = await fromFiles(files)
    expect(imported.files).toEqual({ ...files, '.env': 'COMPOSE_FILE=deploy/local/compose.yaml\n' })
    expect(imported.notes).toEqual([expect.stringContaining('was added to `.env`')])
  })

  it('[PG11] is imported even if it cannot run, with the reason', async () => {
    expect((await fromFiles({ 'notes.txt': '' })).notes).toEqual([expect.stringContaining('nothing to run yet')])
    expect((await fromFiles({ 'compose.yaml': SHOP['compose.yaml'] })).findings).toMatchObject([
      { kind: 'blocker', file: 'compose.yaml', line: 3 },
    ])
    expect((await fromFiles(SHOP)).findings).toEqual([])
  })

  it('[PG11] is imported with all of its blockers at once', async () => {
    const { findings } = await fromFiles({
      'compose.yaml': 'services:\n  web:\n    build: .\n    command: python main.py\n  db:\n    image: mongo:7\n',
      'requirements.txt': 'humanize\npymongo\n',
      'main.py': 'import pymongo\n',
    })
    expect(findings).toMatchObject([
      { kind: 'blocker', file: 'compose.yaml', line: 6 },
      { kind: 'blocker', file: 'requirements.txt', line: 2 },
    ])
  })

  it('[PG11] is not the inside of a Python package', async () => {
    const files = { 'app/__init__.py': '', 'app/main.py': '' }
    expect((await fromFiles(under('shop/', files))).files).toEqual(files)
  })
})

describe('GitHub', () => {
  const setUp = () => {
    const github = new MockGitHub()
    const commit = github.push('school/shop', {
      main: SHOP,
      v2: { ...SHOP, 'tag.txt': '' },
      'v2/fix #1': under('labs/a b/', { ...SHOP, 'branch.txt': '' }),
    })
    const from = (text: string, options?: Options) =>
      run({ kind: 'github', address: parseGitHubAddress(text) }, options, github)
    return { github, commit, from }
  }

  it('[PG12] takes two requests to the API, and reads one commit although the branch moves on', async () => {
    const { github, commit, from } = setUp()
    const steps: number[] = []
    github.onRaw = () => void github.push('school/shop', { main: { 'compose.yaml': 'changed' } })
    const imported = await from('school/shop', { progress: (done) => steps.push(done) })
    expect(imported).toEqual({
      name: 'shop',
      files: SHOP,
      origin: `school/shop at ${commit.slice(0, 7)}`,
      skipped: [],
      left: [],
      notes: [],
      findings: [],
      platform: 'Docker',
    })
    expect([github.apiRequests.length, steps]).toEqual([2, [0, 1, 2, 3]])
  })

  it('[PG12] finds tags, commits, files, and branches with slashes', async () => {
    const { commit, from } = setUp()
    expect((await from('github.com/school/shop/releases/tag/v2')).files).toHaveProperty(['tag.txt'])
    expect((await from(`github.com/school/shop/commit/${commit.slice(0, 7)}`)).files).toEqual(SHOP)
    for (const end of ['tree/v2/fix%20%231/labs/a%20b', 'blob/v2/fix%20%231/labs/a%20b/compose.yaml#L3'])
      expect(await from(`https://github.com/school/shop/${end}`)).toMatchObject({
        name: 'a b',
        files: { ...SHOP, 'branch.txt': '' },
        left: [],
      })
  })

  it('[PG12] follows a renamed repository, and names links and submodules', async () => {
    const { github, from } = setUp()
    github.push('school/store', {
      main: { ...SHOP, lib: { submodule: 'x' }, now: { link: 'orders' }, '.gitmodules': 'path = lib' },
    })
    github.renamed.set('school/old', 'school/store')
    const { name, notes, left } = await from('school/old')
    expect([name, notes, pathsOf(left)]).toEqual(['store', ['school/old has moved to school/store.'], ['lib', 'now']])
  })

  it('[PG12] never takes a truncated tree for the whole, but can still import a folder of it', async () => {
    const { github, from } = setUp()
    github.push('school/all', { main: { ...under('a/one/', SHOP), ...under('a/two/', SHOP) } })
    github.mostEntries = 6
    await expect(from('school/all')).rejects.toThrow('too many files for GitHub to list')
    expect((await from('school/all/tree/main/a/two')).files).toEqual(SHOP)
  })

  it('[PG12] says what is missing', async () => {
    const { github, from } = setUp()
    github.push('school/empty', {})
    await expect(from('school/secret')).rejects.toThrow(/no public repository school\/secret.* private/)
    await expect(from('school/empty')).rejects.toThrow('is empty')
    await expect(from('school/shop/tree/nope/x')).rejects.toThrow('no branch, tag or commit that matches nope/x')
    await expect(from('school/shop/tree/main/order')).rejects.toThrow('no folder or file order in main')
    github.onRaw = () => new Response('cut')
    await expect(from('school/shop')).rejects.toThrow('was only partly downloaded')
  })

  it.each([403, 429] as const)('[PG12] says when the rate limit resets (%i)', async (limitStatus) => {
    const { github, from } = setUp()
    Object.assign(github, { remaining: 1, limitStatus })
    await expect(from('school/shop')).rejects.toThrow(
      /60 requests an hour.* resets at \d\d:\d\d, in 23 minutes.*Download ZIP/,
    )
    github.remaining = 60
    github.onRaw = () => new Response(null, { status: limitStatus, headers: { 'retry-after': '120' } })
    await expect(from('school/shop')).rejects.toThrow('limiting requests from your network. Try again in 2 minutes')
  })

  it('[PG12] stops fetching when it is cancelled, and does not start on too many files', async () => {
    const { github, from } = setUp()
    const filler = (length: number) => Object.fromEntries(Array.from({ length }, (_, i) => [`f${i}`, '']))
    github.push('school/many', { main: filler(100), huge: filler(2001) })
    await expect(from('school/many/tree/huge')).rejects.toThrow('2,001 files, and the limit is 2,000')
    expect(github.requests).toHaveLength(2)
    const cancel = new AbortController()
    await expect(
      from('school/many', { signal: cancel.signal, progress: (done) => done > 0 && cancel.abort() }),
    ).rejects.toThrow()
    expect(github.requests.length).toBeLessThan(20)
  })
})

describe('a download that is imported again', () => {
  const download = (files: Files) =>
    selectTextFiles(
      buildExportedProject(
        { title: 'My shop', checks: selectTextFiles(selectPytestFiles(files)), faults: [] } as unknown as Lesson,
        selectServiceFiles(files),
        false,
      ),
    )
  const { 'compose.yaml': compose, ...code } = SHOP

  it.each<[string, Files]>([
    ['a plain project', SHOP],
    [
      'its own README, override and .env',
      { ...SHOP, 'README.md': 'Mine', 'compose.override.yaml': 'services: {}\n', '.env': 'A=1\n' },
    ],
    ['a package lock', { ...SHOP, 'faultline.lock': '# none\n' }],
    ['no toxiproxy', { 'compose.yaml': `${compose}  front: {image: nginx}\n`, 'orders/main.py': '' }],
    ['no Compose file', { 'main.py': SHOP['orders/main.py'] }],
    [
      'a Compose file in a subfolder',
      { ...code, 'deploy/compose.yaml': compose.replace('./', '../'), '.env': 'COMPOSE_FILE=deploy/compose.yaml\n' },
    ],
  ])('[PG13] has the same files: %s', async (_what, files) => {
    const downloaded = download(files)
    expect(Object.keys(downloaded)).toContainEqual(expect.stringMatching(/compose\.yaml$/))
    expect(downloaded['FAULTLINE.md'] ?? downloaded['README.md']).toMatch(/^(?![^]*lesson)[^]*docker compose up/)
    const imported = await fromFiles(under('my-shop/', downloaded))
    expect(imported).toMatchObject({ name: 'My shop', left: [], notes: [] })
    expect(imported.files).toEqual(files)
  })

  it('[PG13] keeps what was edited in between, or says that it does not', async () => {
    const edited = download(SHOP)
    for (const path of ['README.md', 'orders/Dockerfile', 'compose.override.yaml']) edited[path] += '# mine\n'
    const { files, notes } = await fromFiles(edited)
    expect(Object.keys(files).filter((path) => !(path in SHOP))).toEqual([
      'README.md',
      'orders/Dockerfile',
      'orders/requirements.txt',
    ])
    expect(notes).toEqual([expect.stringContaining('changes to `compose.override.yaml` were not imported')])
  })

  it('[PG13] keeps the checks of a project that cannot start', () => {
    expect(download({ ...SHOP, 'compose.yaml': '[' })).toEqual({ ...SHOP, 'compose.yaml': '[' })
  })

  it('[PG13] may come from version 0.1.0', async () => {
    const imported = await fromZip(readFileSync(new URL('exported-by-0.1.0.zip', import.meta.url)))
    expect(imported).toMatchObject({ name: 'shop', left: [], notes: [] })
    expect(imported.files).toEqual({ ...SHOP, 'compose.yaml': `name: shop\n${compose}` })
  })
})
