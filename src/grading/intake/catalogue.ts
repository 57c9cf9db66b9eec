import { basename } from 'node:path'
import type { Files } from '../../contract/files.ts'
import type { Bundle } from './bundles.ts'
import { LessonNames } from './lesson-names.ts'
import { stripFileExtension } from './owner-from-file-name.ts'
import { filesToEdit, createLessonRecogniser, type LessonFiles } from './recognise-lesson.ts'
import { formatTruncatedList } from './unused-inputs.ts'

/** The lessons of a course, for finding out which one a submission is for. */
export class Catalogue {
  readonly names: LessonNames
  /** The lessons that are being graded, by id. */
  readonly graded: ReadonlyMap<string, LessonFiles>
  readonly #all: readonly LessonFiles[]
  #recognise: ((files: Files) => string[]) | undefined

  /**
   * `others`: the course's other lessons, so that work for them is not mistaken for poor work.
   * `columnOf`: what the instructor calls a lesson's assignment.
   */
  constructor(
    graded: readonly LessonFiles[],
    others: readonly LessonFiles[],
    columnOf: (id: string) => string | undefined,
  ) {
    this.graded = new Map(graded.map((lesson) => [lesson.id, lesson]))
    this.#all = [...graded, ...others]
    this.names = new LessonNames(this.#all.map(({ id, title }) => ({ id, title, column: columnOf(id) })))
  }

  /** The lesson that a bundle's names point to, or else the expected one. `assignment`: its download's lesson. */
  namedBy(bundle: Bundle, assignment?: string): string | undefined {
    const names = [...bundle.names, stripFileExtension(basename(bundle.upload.download.place))]
    const ids = names.map((name) => this.names.within(name)).find(({ length }) => length > 0) ?? []
    return this.oneOf(ids, assignment) ?? this.expected(assignment)
  }

  /** The lesson that files are for unless they say otherwise. */
  expected(assignment?: string): string | undefined {
    return assignment ?? (this.graded.size === 1 ? [...this.graded.keys()][0] : undefined)
  }

  /** Chooses among lessons of one name. One that is being graded comes first. */
  oneOf(ids: readonly string[], assignment?: string): string | undefined {
    const graded = ids.filter((id) => (assignment === undefined ? this.graded.has(id) : id === assignment))
    return graded.length === 1 ? graded[0] : ids.length === 1 ? ids[0] : undefined
  }

  /** The lesson whose starter these files come from, if their content shows it. */
  recognised(files: Files): string | undefined {
    const ids = (this.#recognise ??= createLessonRecogniser(this.#all))(files)
    return ids.length === 1 ? ids[0] : undefined
  }

  /** What a submission has to contain, in words. */
  expectedFiles(id: string): string {
    const lesson = this.graded.get(id)
    if (!lesson) return 'the files of a lesson'
    return lesson.sitting ? 'the file downloaded with "Save the sitting"' : formatTruncatedList(filesToEdit(lesson))
  }
}
