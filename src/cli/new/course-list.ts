import fs from 'node:fs'
import path from 'node:path'
import { isSeq, parseDocument } from 'yaml'
import type { CataloguePart } from '../../course/lesson/catalogue.ts'
import type { Course } from '../../course/lesson/course.ts'
import { PREFIX, shortName } from '../../course/lesson/lesson-names.ts'

/** Writes the `parts` of a course.yaml. */

/** Names every lesson, so that choosing is deleting lines, and a newer Faultline adds none to a running course. */
export const partsText = (parts: readonly CataloguePart[]): string =>
  [
    '# Delete or move lines to choose and order the lessons. `npx faultline lessons` lists all that there are.',
    'parts:',
    ...parts.flatMap(({ id, title, lessons }) => [
      `  - part: ${PREFIX}${shortName(id)} # ${title}`,
      '    lessons:',
      ...lessons.map((lesson) => `      - ${PREFIX}${shortName(lesson.id)} # ${lesson.title}`),
    ]),
    '',
  ].join('\n')

/** Adds a name to the list at `keys` in course.yaml, and keeps the comments. Returns false if there is no list. */
export function addToList(course: Course, keys: (string | number)[], name: string): boolean {
  const file = path.join(course.folder, 'course.yaml')
  const text = fs.readFileSync(file, 'utf8')
  const document = parseDocument(text)
  const list = document.getIn(keys, true)
  if (!isSeq(list)) return false
  list.add(document.createNode(name))
  const written = document.toString({ flowCollectionPadding: false, lineWidth: 0 })
  fs.writeFileSync(file, text.includes('\r\n') ? written.replace(/\r?\n/g, '\r\n') : written)
  return true
}
