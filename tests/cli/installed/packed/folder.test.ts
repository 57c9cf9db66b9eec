import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { writeFiles } from '../../../../src/publish/autograder/folders.ts'
import type { Part } from '../../../../src/cli/installed/packed/contents.ts'
import { unpackedFolder } from '../../../../src/cli/installed/packed/folder.ts'
import { listFiles } from '../../../../src/node/system/files.ts'
import { compressPackage, FAST_COMPRESSION } from '../../../../tools/package/compress.ts'

const SANDBOX = { 'pages/docs.js': 'docs', 'public/sandbox/empty': '', 'public/sandbox/site.zip': 'packages' }
const PAGE = { 'site/assets/docs.js': 'docs', 'site/index.html': 'page' }

let dir = ''
const at = (...names: string[]): string => path.join(dir, ...names)
const contentOf = (folder: string): Record<string, string> =>
  Object.fromEntries(listFiles(folder).map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]))
const unpacked = (part: Part = 'sandbox', root = 'package'): Promise<string> =>
  unpackedFolder(at(root), part, at('cache'), at('temp'))

async function makePackage(root: string, more: Record<string, string> = {}): Promise<void> {
  writeFiles(at(root), { ...SANDBOX, ...PAGE, 'pglite/pglite.wasm': 'database', ...more })
  await compressPackage(at(root), FAST_COMPRESSION)
}

/** Makes the disk full for the last file of the sandbox, wherever `folder` is. */
function fill(folder: string): void {
  const write = fs.writeFileSync
  vi.spyOn(fs, 'writeFileSync').mockImplementation((file, data) => {
    write(file, data)
    if (String(file).startsWith(folder) && String(data) === 'packages')
      throw new Error('ENOSPC: no space left on device, write')
  })
}

beforeEach(async () => {
  dir = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-unpack-')))
  await makePackage('package')
})
afterEach(() => {
  vi.restoreAllMocks()
  fs.rmSync(dir, { recursive: true })
})

describe('unpacking the package', () => {
  it('[G27] writes each part into the cache when it is first needed', async () => {
    const folder = await unpacked()
    expect(path.dirname(folder)).toBe(at('cache', 'unpacked'))
    expect(contentOf(folder)).toEqual(SANDBOX)
    expect(contentOf(await unpacked('page'))).toEqual({ ...SANDBOX, ...PAGE })
  })

  it('[G27] is done once for all installations of a version', async () => {
    await makePackage('same')
    await makePackage('newer', { 'public/sandbox/site.zip': 'PACKAGES' })
    const folder = await unpacked()
    fs.rmSync(at('same/packed/sandbox.zst'))
    expect(await unpacked('sandbox', 'same')).toBe(folder)
    expect(contentOf(await unpacked('sandbox', 'newer'))).toMatchObject({ 'public/sandbox/site.zip': 'PACKAGES' })
    expect(contentOf(folder)).toEqual(SANDBOX)
  })

  it('[G27] restores files that are missing or cut short', async () => {
    const folder = await unpacked()
    fs.rmSync(path.join(folder, 'pages'), { recursive: true })
    fs.truncateSync(path.join(folder, 'public/sandbox/site.zip'), 2)
    expect(contentOf(await unpacked())).toEqual(SANDBOX)
  })

  it('[G27] may be done by several commands at once', async () => {
    const folders = new Set(await Promise.all([unpacked(), unpacked(), unpacked()]))
    expect([...folders].map(contentOf)).toEqual([SANDBOX])
  })

  it('[G27] uses a temporary folder if there is no cache to write to', async () => {
    fs.writeFileSync(at('cache'), '')
    const folder = await unpacked()
    expect([folder.startsWith(at('temp')), contentOf(folder)]).toEqual([true, SANDBOX])
    expect(await unpacked()).toBe(folder)
  })

  it.skipIf(!process.getuid)('[G27] trusts no temporary folder that others can write to', async () => {
    fs.writeFileSync(at('cache'), '')
    fs.chmodSync(path.dirname(await unpacked()), 0o777)
    await expect(unpacked()).rejects.toThrow('other users have access')
  })

  it('[G27] leaves nothing on a full disk, and says what to do', async () => {
    fill(dir)
    await expect(unpacked()).rejects.toThrow(/cache.*no space left on device\n.*temp.*\n.*XDG_CACHE_HOME/)
    expect([...listFiles(at('cache')), ...listFiles(at('temp'))]).toEqual([])
  })

  it('[G27] names a damaged archive', async () => {
    fs.writeFileSync(at('package/packed/sandbox.zst'), 'not an archive')
    await expect(unpacked()).rejects.toThrow(/sandbox\.zst is damaged.*install it again/)
  })

  it('[G27] refuses an archive with other content', async () => {
    await makePackage('newer', { 'public/sandbox/site.zip': 'PACKAGES' })
    fs.copyFileSync(at('newer/packed/sandbox.zst'), at('package/packed/sandbox.zst'))
    await expect(unpacked()).rejects.toThrow('site.zip has the wrong checksum')
  })

  it('[G27] deletes the versions that are no longer used', async () => {
    for (const name of ['old', 'used']) await makePackage(name, { 'public/version': name })
    const [old, used] = [await unpacked('sandbox', 'old'), await unpacked('sandbox', 'used')]
    for (const folder of [old, used]) fs.utimesSync(folder, 0, 0)
    await unpacked('sandbox', 'used')
    await unpacked()
    expect([old, used].map((folder) => fs.existsSync(folder))).toEqual([false, true])
  })
})
