import { gzipSync, zstdCompressSync } from 'node:zlib'
import { packTar } from 'modern-tar'
import { createZip } from '../../../src/node/archive/zip.ts'
import { projectOf, type LessonName } from './course.ts'

export type Uploads = Record<string, string | Uint8Array>

/** A way to submit a program. With `problem`, it gets no grade, and the reason contains that text. */
export interface Form {
  name: string
  files(main: string, lesson: LessonName): Uploads | Promise<Uploads>
  problem?: string
}

export const under = (folder: string, files: Uploads): Uploads =>
  Object.fromEntries(Object.entries(files).map(([name, file]) => [folder + name, file]))

export const tarOf = (files: Uploads): Promise<Uint8Array> =>
  packTar(
    Object.entries(files).map(([name, file]) => ({
      header: { name, size: Buffer.from(file).length, mtime: new Date(0) },
      body: Buffer.from(file),
    })),
  )

function encrypted(zip: Uint8Array): Uint8Array {
  const bytes = Buffer.from(zip)
  for (let at = bytes.indexOf('PK\x01\x02'); at >= 0; at = bytes.indexOf('PK\x01\x02', at + 4)) bytes[at + 8]! |= 1
  return bytes
}

const PDF = '%PDF-1.7\n'

/** Each has only files without folders, as a learning platform takes them. */
export const UPLOADS: Form[] = [
  {
    name: "the page's zip",
    files: (main, lesson) => ({ [`${lesson}.zip`]: createZip(under(`${lesson}/`, projectOf(main))) }),
  },
  { name: 'one source file', files: (main) => ({ 'main.py': main }) },
  {
    name: 'a tar.gz',
    files: async (main) => ({ 'homework.tar.gz': gzipSync(await tarOf(under('./', projectOf(main)))) }),
  },
  { name: 'a zip of the changed folder', files: (main) => ({ 'greeter.zip': createZip({ 'greeter/main.py': main }) }) },
  {
    name: 'a 7z',
    files: () => ({ 'homework.7z': Buffer.from('377abcaf271c0004', 'hex') }),
    problem: 'it is a 7z archive',
  },
  {
    name: 'a zip in a zip',
    files: (main) => ({ 'all.zip': createZip({ 'notes.txt': 'Enjoy', 'inner.zip': createZip(projectOf(main)) }) }),
  },
  {
    name: 'a zip with backslashes',
    files: (main) => ({
      'Work.ZIP': createZip(
        Object.fromEntries(
          Object.entries(under('work/', projectOf(main))).map(([name, file]) => [name.replaceAll('/', '\\'), file]),
        ),
      ),
    }),
  },
  { name: 'a zip of one file', files: (main) => ({ 'main.zip': createZip({ 'main.py': main }) }) },
  { name: 'only a report', files: () => ({ 'report.pdf': PDF }), problem: 'expected greeter/main.py, but found only' },
  {
    name: 'a plain tar',
    files: async (main) => ({ 'work.tar': await tarOf(under('home/me/work/', projectOf(main))) }),
  },
  {
    name: 'a tar.zst in a zip',
    files: async (main) => ({ 'a.zip': createZip({ 'a/b.tar.zst': zstdCompressSync(await tarOf(projectOf(main))) }) }),
  },
  {
    name: 'a zip from macOS',
    files: (main) => ({
      'Archive.zip': createZip({
        ...under('hw/', projectOf(main)),
        '__MACOSX/hw/greeter/._main.py': '\0',
        'hw/.DS_Store': '\0',
      }),
    }),
  },
  { name: 'a file that was uploaded again', files: (main) => ({ 'main-1.py': main }) },
  { name: 'a file from Notepad', files: (main) => ({ 'Main.py.txt': `\ufeff${main.replaceAll('\n', '\r\n')}` }) },
  { name: 'a renamed file', files: (main) => ({ 'my_solution.py': main }) },
  {
    name: 'a cut zip',
    files: (main) => ({ 'work.zip': createZip(projectOf(main)).subarray(0, 300) }),
    problem: 'it is incomplete',
  },
  {
    name: 'files side by side',
    files: (main) => ({
      'main.py': `import words\n${main}`,
      'words.py': 'WORLD = 1\n',
      'compose.yaml': projectOf(main)['compose.yaml']!,
      'report.pdf': PDF,
    }),
  },
  { name: 'a zip and a report', files: (main) => ({ 'work.zip': createZip(projectOf(main)), 'report.pdf': PDF }) },
  {
    name: 'a zip with a repository',
    files: (main) => ({
      'repo.zip': createZip(
        under('repo-main/', {
          ...projectOf(main),
          '.git/HEAD': 'ref: x',
          'env/lib/site-packages/x/main.py': 'x = 1\n',
        }),
      ),
    }),
  },
  {
    name: 'the wrong service',
    files: (main) => ({ 'clock.zip': createZip({ 'main.py': projectOf(main)['clock/main.py']! }) }),
    problem: 'expected greeter/main.py, but found only main.py',
  },
  {
    name: 'a record',
    files: (main, lesson) => ({
      'faultline-01-part.zip': createZip({
        ...under(`${lesson}/`, projectOf(main)),
        'README.txt': 'x',
        'record.json': JSON.stringify({
          format: 'faultline-record',
          lessons: [{ lesson: `01-part/${lesson}`, folder: lesson }],
        }),
      }),
    }),
  },
  {
    name: 'two copies',
    files: (main) => ({ 'work.zip': createZip({ 'old/greeter/main.py': 'x = 1\n', 'new/greeter/main.py': main }) }),
    problem: 'it contains 2 copies of the project',
  },
  {
    name: 'a zip with a password',
    files: (main) => ({ 'work.zip': encrypted(createZip(projectOf(main))) }),
    problem: 'it is protected by a password',
  },
]

/** What a repository may hold. */
export const REPOSITORIES: Form[] = [
  { name: 'the project', files: (main) => ({ ...projectOf(main), 'README.md': 'Mine' }) },
  { name: 'the project in a folder', files: (main) => under('src/', projectOf(main)) },
  { name: 'only the changed folder', files: (main) => ({ 'greeter/main.py': main }) },
  { name: 'one source file', files: (main) => ({ 'main.py': main }) },
  {
    name: 'only a README',
    files: () => ({ 'README.md': 'Soon' }),
    problem: 'expected greeter/main.py, but found only',
  },
  {
    name: 'a moved program',
    files: (main) => ({
      'compose.yaml': projectOf(main)['compose.yaml']!.replace('main:app', 'app:app'),
      'greeter/app.py': main,
      'clock/main.py': projectOf(main)['clock/main.py']!,
    }),
  },
  {
    name: 'a committed zip',
    files: (main) => ({ 'README.md': 'See the zip', '.gitignore': '*.pyc', 'work.zip': createZip(projectOf(main)) }),
  },
]
