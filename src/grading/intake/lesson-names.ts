import type { Lesson } from '../../contract/lesson.ts'
import { slug, withoutAccents } from '../../course/lesson/slug.ts'

/** `column`: the name of its assignment on the platform. */
type NamedLesson = Pick<Lesson, 'id' | 'title'> & { column?: string }

/** 01-timeouts for 04-resilience/01-timeouts. */
export const getLessonFolderName = (id: string): string => id.slice(id.indexOf('/') + 1)

/** Browsers, file managers and Canvas number a file that is saved again: main (2), main-2, main copy, main - Copy. */
export const withoutCopyMark = (stem: string): string =>
  stem.replace(/( ?\(\d+\)|[ _-]\d{1,2}|( -)? copy( \(?\d+\)?)?)$/i, '')

/** Recognises lessons in the names of files and folders. Each method returns all lessons that fit equally well. */
export class LessonNames {
  readonly #lessons: readonly NamedLesson[]

  constructor(lessons: readonly NamedLesson[]) {
    this.#lessons = lessons
  }

  /** The lessons whose folder has this name, or of whose folder it names a copy. */
  exactly(name: string): string[] {
    const called = (text: string): string[] =>
      this.#lessons.map(({ id }) => id).filter((id) => getLessonFolderName(id).toLowerCase() === text.toLowerCase())
    const found = called(name)
    return found.length > 0 ? found : called(withoutCopyMark(name))
  }

  /** Whether lessons lie in a folder of this name. */
  isPart(name: string): boolean {
    return this.#lessons.some(({ id }) => id.startsWith(`${name}/`))
  }

  /** The lessons whose folder, title or column is part of this name, as in "CS101-Say hello-4711". The longest match wins. */
  within(name: string): string[] {
    const words = `-${wordsOf(name)}-`
    const lengthOf = ({ id, title, column = '' }: NamedLesson): number =>
      Math.max(
        0,
        ...[wordsOf(id), wordsOf(getLessonFolderName(id)), wordsOf(title), wordsOf(column)]
          // A title of one word could be in any name by chance.
          .filter((one) => one !== '' && (one.includes('-') ? words.includes(`-${one}-`) : words === `-${one}-`))
          .map(({ length }) => length),
      )
    const longest = Math.max(1, ...this.#lessons.map(lengthOf))
    return this.#lessons.filter((lesson) => lengthOf(lesson) === longest).map(({ id }) => id)
  }

  /**
   * Takes a lesson's folder name out of a name such as jane_01-timeouts, or a Git classroom's 01-timeouts-jane and
   * cs101-01-timeouts-jane. Returns the name as it is if it holds no lesson, or nothing else.
   */
  learnerIn(name: string): string {
    const [lesson] = this.within(name)
    const folder = lesson === undefined ? '' : getLessonFolderName(lesson).toLowerCase()
    const at = folder === '' ? -1 : name.toLowerCase().indexOf(folder)
    if (at < 0) return name
    const trim = (text: string): string => text.replace(/^[\s_-]+|[\s_-]+$/g, '')
    const after = name.slice(at + folder.length)
    const isLogin = after.startsWith('-') && withoutCopyMark(after) !== ''
    const before = trim(name.slice(0, at))
    return (isLogin || before === '' ? trim(withoutCopyMark(after)) : before) || name
  }
}

/** Platforms may drop the accents from a file's name. */
const wordsOf = (text: string): string => slug(withoutAccents(text))
