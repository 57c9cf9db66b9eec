import { createHash } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { strToU8, zipSync } from 'fflate'
import { packTar } from 'modern-tar'
import { afterEach, expect, it } from 'vitest'
import { filesInArchive, readArchive } from '../../src/node/archive/read.ts'
import { createZip } from '../../src/node/archive/zip.ts'
import { UsageError } from '../../src/contract/usage-error.ts'
import { LIMITS } from '../../src/contract/limits.ts'
import { folder } from '../cli/faultline.ts'
import { tarOf } from '../grading/platforms/forms.ts'

let remove = (): void => {}
afterEach(() => remove())
const read = async (entries: Record<string, Uint8Array>, change = (zip: Buffer): Buffer => zip) => {
  const made = folder({ 'a.zip': change(Buffer.from(zipSync(entries))) })
  remove = made.remove
  return readArchive(`${made.dir}/a.zip`)
}

it('a zip is the files in it, without the folder that they all lie in and what the packer has added', async () => {
  const entries = {
    'shop/': new Uint8Array(),
    'shop/main.py': strToU8('x = 1\n'),
    'shop/data/shop.db': Uint8Array.of(255),
    'shop/__pycache__/main.pyc': strToU8('x'),
    '__MACOSX/shop/._main.py': strToU8('x'),
  }
  expect(await read(entries)).toEqual({ files: { 'data/shop.db': { base64: '/w==' }, 'main.py': 'x = 1\n' }, left: [] })
  remove()
  expect(Object.keys((await read({ 'main.py': strToU8(''), 'shop/main.py': strToU8('') })).files)).toEqual([
    'main.py',
    'shop/main.py',
  ])
})

it('no name in a zip leads out of it, and none of its files fills the memory', async () => {
  const { files, left } = await read({ '../../usr/lib/x': strToU8('x'), 'main.py': strToU8('') })
  expect([Object.keys(files), left.map((one) => one.path)]).toEqual([['main.py'], ['../../usr/lib/x']])
  remove()
  // An entry has to be large enough to unpack to what it claims, or the zip is refused as damaged.
  const small = createHash('shake256', { outputLength: 70_000 }).digest()
  await expect(read({ a: small, b: small, c: small, d: small, e: small }, sayingLarge)).rejects.toThrow(
    'it contains more than 256 MB',
  )
})

/** Changes the zip's directory so that each entry claims to have the maximum size of a file. */
function sayingLarge(zip: Buffer): Buffer {
  for (let at = zip.indexOf('PK\x01\x02'); at >= 0; at = zip.indexOf('PK\x01\x02', at + 4))
    zip.writeUInt32LE(LIMITS.folderBytes, at + 24)
  return zip
}

it.each([
  [
    'a.tar.bz2',
    'QlpoOTFBWSZTWQkiJfYAAG/7gMmQAARAAeWCAIBgI15gBAggAFQ0o9TE0zRDRppgElTQ09JoaANDR9SMK0IGtQhEsmJRg9AioJOvm7Sk+XskuLiGpoIJ2tGMMSpZ/39Dve2MPIiAyLuSKcKEgEkRL7A=',
  ],
  [
    'a.tar.xz',
    '/Td6WFoAAATm1rRGAgAhARYAAAB0L+Wj4Cf/AGBdADCLyaZUEuEv3VDMkFeabKWYR/zAYi6WU6n7IsZ728ARpeW7EaXWT7xPO/gi7a0su0t2P+YDJb7wwk/JybIBfFFhQhkuKkj5tKfpyN+hCbO1JTWO1zDr7eQMWZtbCwRkAADf4e771rW10gABfIBQAAAAV6ZexbHEZ/sCAAAAAARZWg==',
  ],
])('[GR2] reads %s', async (name, base64) => {
  expect((await filesInArchive(Buffer.from(base64, 'base64'), name)).files).toEqual({ 'a/main.py': 'x = 1\n' })
})

it('[GR2] goes by the content of an archive, and names the links in a tar', async () => {
  const tar = await packTar([
    { header: { name: './main.py', size: 1 }, body: 'x' },
    { header: { name: 'key', size: 0, type: 'symlink', linkname: '../key' } },
  ])
  expect(await filesInArchive(gzipSync(tar), 'misnamed.zip')).toEqual({
    files: { 'main.py': 'x' },
    left: [{ path: 'key', why: 'it is a link, not a file' }],
  })
  expect((await filesInArchive(gzipSync('x'), 'main.py.gz')).files).toEqual({ 'main.py': 'x' })
})

it('[GR2] an archive that is cut or has a changed byte gives its files unchanged, or is refused', async () => {
  const text = 'print("a line of the program")\n'.repeat(20)
  const archives = [
    createZip({ 'main.py': text }),
    zipSync({ 'main.py': strToU8(text) }, { level: 0, mtime: '2026-01-02' }),
    gzipSync(await tarOf({ 'main.py': text })),
  ]
  await fc.assert(
    fc.property(fc.constantFrom(...archives), fc.nat(), fc.nat(255), async (archive, index, flip) => {
      const at = index % archive.length
      const damaged = flip < 50 ? archive.subarray(0, at) : archive.with(at, archive[at]! ^ flip)
      const read = await filesInArchive(damaged, 'a.zip').catch((error: unknown) => {
        expect(error).toBeInstanceOf(UsageError)
      })
      for (const content of Object.values(read?.files ?? {})) expect(content).toBe(text)
    }),
    { seed: 5, numRuns: 300 },
  )
})
