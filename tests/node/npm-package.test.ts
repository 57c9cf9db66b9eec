import { expect, it } from 'vitest'
import { readTarFile } from '../../src/node/system/npm-package.ts'

/** Makes a tar archive of these files, as npm does. */
function tarOf(files: [string, string][]): Buffer {
  return Buffer.concat(
    files
      .flatMap(([name, text]) => {
        const header = Buffer.alloc(512)
        header.write(name)
        header.write(text.length.toString(8).padStart(11, '0'), 124)
        return [header, Buffer.from(text.padEnd(Math.ceil(text.length / 512) * 512, '\0'))]
      })
      .concat(Buffer.alloc(1024)),
  )
}

it('finds a file of a package', () => {
  const tar = tarOf([
    ['package/a', ''],
    ['package/b', 'b'.repeat(513)],
    ['package/c', 'see'],
  ])
  expect(readTarFile(tar, 'package/a')?.toString()).toBe('')
  expect(readTarFile(tar, 'package/b')?.toString()).toBe('b'.repeat(513))
  expect(readTarFile(tar, 'package/c')?.toString()).toBe('see')
  expect(readTarFile(tar, 'package/d')).toBeNull()
})
