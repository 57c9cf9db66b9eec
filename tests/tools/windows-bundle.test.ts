import type { Plugin } from 'vite'
import { describe, expect, it, vi } from 'vitest'
import { replaced } from '../../tools/bundle-programs.ts'
import { listing } from '../../tools/command.ts'
import { addresses } from '../../tools/package/bundle.ts'

// The plugins run as on Windows, where paths have backslashes but Vite's ids have slashes.
vi.mock('node:path', async (original) => ({ default: (await original<typeof import('node:path')>()).win32 }))
vi.mock('../../src/node/system/paths.ts', () => ({
  ROOT: String.raw`C:\Users\Ada Lovelace\faultline`,
  CACHE: String.raw`C:\Users\Ada Lovelace\faultline\.cache`,
}))

const call = (hook: Plugin[keyof Plugin], context: object, ...args: unknown[]): unknown =>
  Reflect.apply(hook as () => unknown, context, args)

// Programs disagree about the case of a drive's letter.
describe.each(['C:', 'c:'])('with ids on the drive %s', (drive) => {
  const idOf = (file: string): string => `${drive}/Users/Ada Lovelace/faultline/${file}`
  const foreign = [idOf('node_modules/zod/index.js'), idOf('../faultline-2/main.ts'), 'D:/main.ts', '\0plain:node:fs']

  it('a bundled module keeps its address, and finds the programs that it starts', () => {
    const { transform } = addresses({ guest: 'src/sandbox/guest.ts' }, '../..')
    const code = "f(import.meta.url, new URL('./guest.ts', import.meta.url), new URL('../other.ts', import.meta.url))"
    expect(call(transform, {}, code, idOf('src/sandbox/guests.ts'))).toMatchObject({
      code:
        'f(new URL("../../src/sandbox/guests.ts", import.meta.url).href, ' +
        `new URL('./guest.js', import.meta.url), new URL("../../src/other.ts", import.meta.url))`,
    })
    for (const id of foreign) expect(call(transform, {}, code, id), id).toBeNull()
  })

  it('a module is replaced, except for its replacement', async () => {
    const { resolveId } = replaced({ 'src/node/places.ts': 'src/bundled/places.ts' })
    const resolve = async (source: string) => ({
      id: idOf(
        source
          .replaceAll('\\', '/')
          .replace(/^C:.*faultline\//, '')
          .replace('../', 'src/'),
      ),
    })
    const from = (importer: string) => call(resolveId, { resolve }, '../node/places.ts', idOf(importer), {})
    expect(await from('src/cli/main.ts')).toEqual({ id: idOf('src/bundled/places.ts') })
    expect(await from('src/bundled/places.ts')).toBeNull()
  })

  it("the bundle lists the project's files in it, so that an edit to one is noticed", () => {
    const sources = new Set<string>()
    call(listing(sources).generateBundle, { getModuleIds: () => [idOf('src/cli/main.ts'), ...foreign] })
    expect([...sources]).toEqual(['src/cli/main.ts'])
  })
})
