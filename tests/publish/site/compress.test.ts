import fs from 'node:fs'
import path from 'node:path'
import zlib from 'node:zlib'
import { expect, it } from 'vitest'
import { addVariants } from '../../../src/publish/site/compress.ts'
import { tempFolder } from '../../tools/temp.ts'

it('puts .gz and .br beside each file that gains', async () => {
  const big = 'kafka '.repeat(2000)
  const folder = tempFolder({ 'page.js': big, 'small.txt': 'small', 'font.woff2': big, 'site.zip.gz': big })
  await addVariants(folder, ['gz', 'br'])
  expect(zlib.gunzipSync(fs.readFileSync(path.join(folder, 'page.js.gz'))).toString()).toBe(big)
  expect(zlib.brotliDecompressSync(fs.readFileSync(path.join(folder, 'page.js.br'))).toString()).toBe(big)
  expect(fs.readdirSync(folder).sort()).toEqual([
    'font.woff2',
    'page.js',
    'page.js.br',
    'page.js.gz',
    'site.zip.gz',
    'small.txt',
  ])
})
