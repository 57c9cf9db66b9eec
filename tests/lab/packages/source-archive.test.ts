import { gzipSync, strFromU8, strToU8, zipSync } from 'fflate'
import { packTar } from 'modern-tar'
import { describe, expect, it } from 'vitest'
import { filesOfSource } from '../../../src/lab/packages/source-archive.ts'

const tar = async (folder: string, files: Record<string, string>) =>
  gzipSync(
    await packTar(
      Object.entries(files).map(([name, body]) => ({
        header: { name: `${folder}/${name}`, size: strToU8(body).length, type: 'file' as const },
        body,
      })),
    ),
  )
const read = async (archive: Uint8Array) => {
  const files = await filesOfSource(archive)
  return files instanceof Map ? Object.fromEntries([...files].map(([name, bytes]) => [name, strFromU8(bytes)])) : files
}
const info = (name: string, more = '') => `Metadata-Version: 1.1\nName: ${name}\nVersion: 1.2\n${more}\nWhat it is.\n`

describe('[P10] a source archive', () => {
  it('gives the modules that its egg-info names, and what they ask for', async () => {
    expect(
      await read(
        await tar('planted.trees-1.2', {
          'PKG-INFO': info('planted.trees'),
          'setup.py': 'raise SystemExit("nobody runs this")',
          'src/trees/__init__.py': 'KIND = "oak"\n',
          'src/trees/data/leaf.txt': 'green',
          'src/branches.py': '',
          'src/left_out.py': '',
          'src/planted.trees.egg-info/PKG-INFO': info('planted.trees'),
          'src/planted.trees.egg-info/top_level.txt': 'trees\nbranches\n',
          'src/planted.trees.egg-info/entry_points.txt': '[console_scripts]\ngrow = trees:grow\n',
          'src/planted.trees.egg-info/requires.txt':
            'six>=1\n\n[:python_version < "3.5"]\ntyping\n\n[redis]\nredis\n\n[redis:os_name == "nt"]\ncolorama\n',
        }),
      ),
    ).toEqual({
      'trees/__init__.py': 'KIND = "oak"\n',
      'trees/data/leaf.txt': 'green',
      'branches.py': '',
      'planted_trees-1.2.dist-info/entry_points.txt': '[console_scripts]\ngrow = trees:grow\n',
      'planted_trees-1.2.dist-info/METADATA':
        'Name: planted-trees\nVersion: 1.2\nRequires-Dist: six>=1\nRequires-Dist: typing ; (python_version < "3.5")\nRequires-Dist: redis ; extra == "redis"\nRequires-Dist: colorama ; extra == "redis" and (os_name == "nt")\n',
    })
  })

  it('without egg-info gives the module of its own name, also from a zip', async () => {
    const files = {
      'planted-words-1.2/PKG-INFO': strToU8(info('planted-words', 'Requires-Dist: six\n')),
      'planted-words-1.2/planted_words.py': strToU8('WORD = 1\n'),
      'planted-words-1.2/tests/speed.c': strToU8(''),
    }
    expect(await read(zipSync(files))).toEqual({
      'planted_words.py': 'WORD = 1\n',
      'planted_words-1.2.dist-info/METADATA': 'Name: planted-words\nVersion: 1.2\nRequires-Dist: six\n',
    })
  })

  it('is refused where a part of it has to be compiled, or nobody can tell its modules', async () => {
    expect(
      await read(
        await tar('fast-1.2', { 'PKG-INFO': info('fast'), 'fast/__init__.py': '', 'fast/_speed.c': 'int x;' }),
      ),
    ).toEqual({ reason: expect.stringContaining('has parts to compile (fast/_speed.c)') as string })
    expect(await read(await tar('odd-1.2', { 'PKG-INFO': info('odd'), 'lib/other.py': '' }))).toEqual({
      reason: expect.stringContaining('does not say what its modules are') as string,
    })
    expect(
      await read(await tar('peewee-3.1', { 'PKG-INFO': info('peewee'), 'peewee.py': 'x = 1\n', '_speed.pyx': '' })),
    ).toMatchObject({ 'peewee.py': 'x = 1\n' })
  })
})
