import path from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { expect, it, onTestFinished } from 'vitest'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { BundledLibraries } from '../../tools/notices/libraries.ts'
import { noticesText, type Notice } from '../../tools/notices/notice.ts'
import { sandboxNotices } from '../../tools/notices/parts.ts'
import { wheelNotice } from '../../tools/notices/wheels.ts'
import { folder } from '../cli/faultline.ts'

function folderOf(files: Record<string, string>): string {
  const { dir, remove } = folder(files)
  onTestFinished(remove)
  return dir
}

async function noticesOfBundle(entry: string): Promise<Notice[]> {
  const libraries = new BundledLibraries()
  await bundleWorker(entry, [libraries.plugin()])
  return libraries.notices()
}

function bundleWith(about: object, files: Record<string, string> = {}): Promise<Notice[]> {
  const dir = folderOf({
    'main.js': "import 'greet'",
    'node_modules/greet/index.js': "console.log('hello')",
    'node_modules/greet/package.json': JSON.stringify({ name: 'greet', version: '1.0.0', ...about }),
    ...files,
  })
  return noticesOfBundle(path.join(dir, 'main.js'))
}

it('a bundled library brings its licence and its NOTICE', async () => {
  const files = { 'node_modules/greet/LICENSE.md': 'Terms', 'node_modules/greet/NOTICE': 'Credits' }
  expect(await bundleWith({}, files)).toEqual([{ name: 'greet 1.0.0', texts: ['Terms', 'Credits'] }])
})

it('a library that only names its licence gets the standard text', async () => {
  const [notice] = await bundleWith({ license: 'MIT', author: 'Author One' })
  expect(notice!.texts.join()).toMatch(/Author One.*Permission is hereby granted/)
})

it('[K24] a library, a wheel or a file of the sandbox without a notice stops the build', async () => {
  await expect(bundleWith({ license: 'Other' })).rejects.toThrow(/greet would be shipped without.*Other\.txt/)
  const wheel = zipSync({ 'greet-1.dist-info/METADATA': strToU8('Name: greet\nVersion: 1\n') })
  expect(() => wheelNotice(wheel)).toThrow('greet 1 (Python) would be shipped without a licence notice')
  expect(() => sandboxNotices(folderOf({ 'optional/new.wasm': '' }))).toThrow('new.wasm would be shipped without')
})

it('the service worker, whose bundle is not recorded, has no library', async () => {
  expect(await noticesOfBundle(path.join(ROOT, 'src/page/device/offline/adapters/worker.ts'))).toEqual([])
})

it('a shared text is printed once', () => {
  const terms = `${'Terms. '.repeat(20)}The end.`
  const text = noticesText(['second', 'first'].map((name) => ({ name, texts: [terms] })))
  expect(text.match(/The end|see the full text under \w+/g)).toEqual(['The end', 'see the full text under first'])
})
