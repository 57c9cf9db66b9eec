import fs from 'node:fs'
import path from 'node:path'
import { NumberedEditions, PUBLISHED_EDITIONS_FILE } from '../../src/course/lesson/archive/numbered-editions.ts'
import { digestOfFiles } from '../../src/course/lesson/archive/source-folders.ts'
import { readCourse } from '../../src/course/lesson/course.ts'
import { formatUpdateCommands } from '../../src/grading/editions/update-commands.ts'
import { planUpdates } from '../../src/grading/editions/update.ts'
import { writeAtomic } from '../../src/node/system/files.ts'

/** [D20] Stores each edited folder whole, and makes its drafts and notes final. Returns the edition's number. */
export async function publishEdition(root: string): Promise<number> {
  const course = readCourse(root)
  const updates = await planUpdates(course)
  if (updates.length > 0)
    throw new Error(`Not everything is archived. First run:\n${formatUpdateCommands(course, updates)}`)
  const editions = new NumberedEditions(root)
  const { latest: edition, digests } = editions
  const digest = digestOfFiles(editions.filesIn(edition))
  for (const folder of editions.folders) {
    const archive = editions.archiveOf(folder)
    if (archive.all('edit').length > 0)
      archive.add({ type: 'release', edition, files: archive.contents.putFiles(editions.sourcesOf(edition, folder)) })
    archive.remove(({ type }) => type === 'edit')
    for (const note of archive.all('note')) note.edition ??= edition
    for (const entry of archive.all('edition')) {
      // A course can return to an earlier edition, and must still grade the sittings of this one.
      if (entry.draft && !entry.sitting) entry.edition = edition
      delete entry.draft
    }
    const text = archive.text()
    if (!archive.isSavedAs(text)) writeAtomic(archive.file, text)
  }
  const published = { digests: [...digests.slice(0, edition - 1), digest] }
  fs.writeFileSync(path.join(course.folder, PUBLISHED_EDITIONS_FILE), `${JSON.stringify(published, null, 2)}\n`)
  return edition
}
