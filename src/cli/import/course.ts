import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { foldersUnder } from '../../course/lesson/overlay.ts'
import { asciiSlug } from '../../course/lesson/slug.ts'
import { readTutorialFrontmatter, type TutorialFrontmatter } from './frontmatter.ts'

/** The lessons folder of a TutorialKit course. */
export const TUTORIAL = 'src/content/tutorial'

/** A lesson of a TutorialKit course, and its place in the new course. */
export interface Source {
  folder: string
  /** part/lesson of the new course */
  id: string
  /** The title of its part. */
  part: string
  /** The lesson's address on the old site: /part/chapter/lesson. */
  address: string
  front: TutorialFrontmatter
  /**
   * The settings of the chapter, the part and the course, the nearest first. They apply if the lesson has none of its
   * own.
   */
  above: TutorialFrontmatter[]
}

/**
 * Returns all lessons in order. TutorialKit courses may have parts with chapters, only one of these levels, or neither;
 * the new course always has parts.
 */
export function listSourceLessons(files: Files, lost: SourceProblem[]): Source[] {
  const parts = new Map<string, number>()
  const at = (folder: string, name: string): TutorialFrontmatter | undefined => {
    const file = [`${folder}/${name}.md`, `${folder}/${name}.mdx`].find((one) => getFileText(files, one) !== undefined)
    return file === undefined ? undefined : readTutorialFrontmatter(file, getFileText(files, file)!, lost)
  }
  const walk = (folder: string, above: TutorialFrontmatter[], before: string): Source[] => {
    const meta = at(folder, 'meta') ?? readTutorialFrontmatter('', '', [])
    const address = folder === TUTORIAL ? '' : `${before}/${meta.slug ?? folder.split('/').at(-1)!}`
    const found: Source[] = []
    for (const name of inOrder(foldersUnder(files, folder), meta)) {
      const below = `${folder}/${name}`
      const front = at(below, 'content')
      if (!front) {
        found.push(...walk(below, [meta, ...above], address))
        continue
      }
      const number = parts.get(folder) ?? parts.size + 1
      parts.set(folder, number)
      const titles = [meta, ...above].flatMap(({ title }) => title ?? []).reverse()
      const place = found.filter((one) => one.above[0] === meta).length + 1
      found.push({
        folder: below,
        id: `${folderName(number, folder === TUTORIAL ? 'lessons' : folder)}/${folderName(place, name)}`,
        part: titles.join(': ') || 'Lessons',
        address: `${address}/${front.slug ?? name}`,
        front,
        above: [meta, ...above],
      })
    }
    return found
  }
  return walk(TUTORIAL, [], '')
}

/** Sorts as the course lists them, or by their numbers: 2-foo comes before 10-bar. */
function inOrder(names: string[], { parts, chapters, lessons }: TutorialFrontmatter): string[] {
  const listed = [...(parts ?? []), ...(chapters ?? []), ...(lessons ?? [])]
  const place = (name: string): number =>
    listed.includes(name) ? listed.indexOf(name) : listed.length + (Number.parseInt(name, 10) || 0)
  return names.filter((name) => !name.startsWith('_')).sort((a, b) => place(a) - place(b) || (a < b ? -1 : 1))
}

const folderName = (number: number, old: string): string =>
  `${String(number).padStart(2, '0')}-${
    asciiSlug(
      old
        .split('/')
        .at(-1)!
        .replace(/^\d+[-_ ]*/, ''),
    ) || 'lesson'
  }`
