import fs from 'node:fs'
import path from 'node:path'
import { isSeq, parseDocument, type Document } from 'yaml'
import { decodeText } from '../../contract/decode-text.ts'
import type { CataloguePart } from '../../course/lesson/catalogue.ts'
import type { Course } from '../../course/lesson/course.ts'
import { BUILT_IN_PREFIX, shortName } from '../../course/lesson/lesson-names.ts'
import { builtInEditions } from '../../course/lesson/edition-folders.ts'

/** Writes the `parts` of a course.yaml. */

/** Names every lesson, so that choosing is deleting lines, and a newer Faultline adds none to a running course. */
export const partsText = (parts: readonly CataloguePart[]): string =>
  [
    '# Upgrades of Faultline leave this edition of the lessons as it is. `npx faultline editions` shows newer ones.',
    `edition: ${builtInEditions().latest}`,
    '# Delete or move lines to choose and order the lessons. `npx faultline lessons` lists all that there are.',
    'parts:',
    ...parts.flatMap(({ id, title, lessons }) => [
      `  - part: ${BUILT_IN_PREFIX}${shortName(id)} # ${title}`,
      '    lessons:',
      ...lessons.map((lesson) => `      - ${BUILT_IN_PREFIX}${shortName(lesson.id)} # ${lesson.title}`),
    ]),
    '',
  ].join('\n')

/** Adds a name to the list at `keys` in course.yaml, and keeps the comments. Returns false if there is no list. */
export const addToList = (course: Course, keys: (string | number)[], name: string): boolean =>
  editCourseFile(course, (document) => {
    const list = document.getIn(keys, true)
    if (isSeq(list)) list.add(document.createNode(name))
    return isSeq(list)
  })

/** Changes course.yaml, and keeps its comments. `edit` returns false to leave it as it is. */
export function editCourseFile(course: Course, edit: (document: Document) => boolean): boolean {
  const file = path.join(course.folder, 'course.yaml')
  const text = fs.existsSync(file) ? decodeText(fs.readFileSync(file)) : ''
  const document = parseDocument(text)
  if (!edit(document)) return false
  const written = document.toString({ flowCollectionPadding: false, lineWidth: 0 })
  fs.writeFileSync(file, text.includes('\r\n') ? written.replace(/\r?\n/g, '\r\n') : written)
  return true
}
