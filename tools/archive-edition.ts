/**
 * Keeps the published edition of the built-in lessons in lesson-editions/ (SPEC D20).
 *
 *   archive-edition.ts FOLDER "What changes"   after editing a lesson or a template, before committing
 *   archive-edition.ts --publish               before a release: later edits make the next edition
 */
import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { contentOf, isSame, type FileContent } from '../src/contract/files.ts'
import { EditionArchive, isInEditions, type ArchivedEdition } from '../src/course/lesson/edition-archive.ts'
import { digestOfFiles } from '../src/course/lesson/edition-folders.ts'
import { writeAtomic } from '../src/node/system/files.ts'
import { ROOT } from '../src/node/system/paths.ts'

const FOLDERS = ['lessons', 'sandbox-templates']
const archive = new EditionArchive(ROOT)
const current = archive.filesIn(archive.archived.length + 1, FOLDERS)
const git = (...args: string[]): Buffer => execFileSync('git', args, { cwd: ROOT, maxBuffer: 1e9, stdio: 'pipe' })

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

/** Writes one line for each file, so that Git shows which have joined. */
function write(edition: number, { digest, changes, files }: ArchivedEdition): void {
  const lines = (record: object): string =>
    Object.entries(record)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, value]) => `\n${JSON.stringify(key)}: ${JSON.stringify(value)}`)
      .join(',')
  const text = `{"digest": "${digest}",\n"changes": {${lines(changes)}\n},\n"files": {${lines(files)}\n}}\n`
  writeAtomic(archive.fileOf(edition), text)
  console.log(`Wrote ${path.relative(ROOT, archive.fileOf(edition))}.`)
}

function committed(file: string): FileContent | null {
  try {
    return contentOf(git('show', `HEAD:${file}`))
  } catch {
    return null
  }
}

function keep(folder: string, note: string): void {
  const edition = archive.archived.length
  const last = archive.archived.at(-1)!
  const edited = [
    git('diff', '--name-only', '--no-renames', '-z', 'HEAD', '--', folder),
    git('ls-files', '--others', '--exclude-standard', '-z', '--', folder),
  ].flatMap((names) => names.toString().split('\0').filter(isInEditions))
  for (const file of edited) if (!Object.hasOwn(last.files, file)) last.files[file] = committed(file)
  for (const [file, content] of Object.entries(last.files))
    if (isSame(content ?? undefined, current[file])) delete last.files[file]
  if (Object.keys(last.files).some((file) => file.startsWith(`${folder}/`))) last.changes[folder] = note
  else delete last.changes[folder]
  write(edition, last)
  if (digestOfFiles(archive.filesIn(edition, FOLDERS)) !== last.digest)
    console.log(`Edition ${edition} is not complete yet: archive the other folders that you have edited.`)
}

const [first = '', note] = process.argv.slice(2)
const folder = path.relative(ROOT, first).replaceAll(path.sep, '/')
if (first === '--publish') write(archive.latest, { digest: digestOfFiles(current), changes: {}, files: {} })
else if (note && /^(lessons\/[^/]+|sandbox-templates)\/[^/]+$/.test(folder)) keep(folder, note)
else
  fail('Give the folder of a lesson or a template, and a sentence that tells instructors what changes. Or: --publish')
