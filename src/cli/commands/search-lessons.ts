import path from 'node:path'
import { buildCatalogue } from '../../course/lesson/catalogue.ts'
import { BUILT_IN_LESSONS, readCourse, type Course } from '../../course/lesson/course.ts'
import { readTextFile } from '../../course/lesson/lesson-folders.ts'
import { BUILT_IN_PREFIX, shortName } from '../../course/lesson/lesson-names.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { findInTexts, isLongEnough, type LessonSearchText } from '../../lib/search-text.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'
import { dim, printJson, printLine, strong } from '../output/print.ts'

/** [D78] `faultline lessons WORDS`: lists the lessons that have all these words in one section, the likeliest first. */
export function searchLessons(words: string, course: Course, json: boolean): void {
  if (!isLongEnough(words)) throw new UsageError(`“${words}” is too short to search for. Give at least three letters.`)
  const isOwn = path.resolve(course.folder) !== path.resolve(BUILT_IN_LESSONS)
  const own = isOwn ? readTexts({ ...course, lessons: course.lessons.filter(({ isBuiltIn }) => !isBuiltIn) }) : []
  const builtIn = readTexts(readCourse(BUILT_IN_LESSONS), (id) => BUILT_IN_PREFIX + shortName(id))
  const texts = [...own, ...builtIn]
  const found = [...Map.groupBy(findInTexts(texts, words, Infinity), ({ lesson }) => lesson)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([name, [hit]]) => ({
      name,
      title: texts.find(({ lesson }) => lesson === name)!.sections[0]!.title,
      section: hit!.title,
      text: hit!.snippet,
    }))
  if (json) return printJson({ found })
  for (const { name, title, text } of found)
    printLine(
      `${strong(escapeControlChars(name))}  ${escapeControlChars(title)}\n${dim(escapeControlChars(`    ${text}`))}`,
    )
  if (found.length === 0)
    printLine(
      escapeControlChars(
        `No part is called “${words}”, and no lesson's text has that. \`npx faultline lessons\` lists them all.`,
      ),
    )
}

/** Reads the Markdown itself, which is much quicker than loading the lessons. */
function readTexts(course: Course, nameOf = (id: string) => id): LessonSearchText[] {
  const described = buildCatalogue(course).flatMap(({ lessons }) => lessons)
  return described.map(({ id, title, summary }) => {
    const source = readTextFile(path.join(course.lessons.find((one) => one.id === id)!.folder, 'lesson.md')) ?? ''
    const [opening = '', ...others] = source.replace(/^---.*?^---/ms, '').split(/^## /m)
    const sections = [`${title}\n${summary} ${opening}`, ...others].map((text) => {
      const [heading = '', ...lines] = text.split(/\r?\n/)
      return { id: '', title: heading, text: withoutMarkup(lines.join('\n')) }
    })
    return { lesson: nameOf(id), sections }
  })
}

const withoutMarkup = (markdown: string): string =>
  markdown
    .replace(/^ *(when|was|do|layout):.*|^:::+ *\w*|\]\((<[^>]*>|[^)]*)\)|\*\*|[[`]/gm, '')
    .replace(/\s+/g, ' ')
    .trim()
