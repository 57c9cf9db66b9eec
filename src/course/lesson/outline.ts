import type { SourceProblem } from '../../contract/lab.ts'
import { formatCodeList } from '../../lab/problems.ts'
import {
  fullName,
  hasPrefix,
  resolveLessonName,
  BUILT_IN_PREFIX,
  shortName,
  suggestLessonName,
  type Library,
  type ResolvedName,
} from './lesson-names.ts'
import type { CourseSettings, PartEntry } from './schema.ts'
import { asciiSlug } from './slug.ts'

/** Works out which parts and lessons the `parts` of a course.yaml stand for. */
type Path = (string | number)[]

export interface OutlineLesson extends ResolvedName {
  /** Replaces the lesson's own title. */
  title?: string | undefined
}

export interface OutlinePart extends ResolvedName {
  /** The entry's index in `parts`. */
  entry: number
  title?: string | undefined
  opening?: string | undefined
  lessons: OutlineLesson[]
}

export interface Outline {
  parts: OutlinePart[]
  /** Mistakes that leave it unclear what the course consists of. */
  problems: SourceProblem[]
  /** One for each lesson folder that course.yaml does not mention. */
  omissions: SourceProblem[]
}

export interface AvailableContent {
  parts: Library
  lessons: Library
}

/** [D8] `lineOf`: the line of a value in course.yaml. */
export function resolveOutline(
  { parts = [], drafts = [] }: Pick<CourseSettings, 'parts' | 'drafts'>,
  available: AvailableContent,
  lineOf: (...path: Path) => number,
): Outline {
  const reader = new OutlineReader(available, lineOf)
  drafts.forEach((name, i) => reader.addDraft(name, ['drafts', i]))
  parts.forEach((entry, i) => reader.addPart(typeof entry === 'string' ? { part: entry } : entry, i))
  const { problems } = reader
  // A misspelt name leaves its lesson unlisted too, which is not a second mistake.
  return { parts: reader.parts, problems, omissions: problems.length > 0 ? [] : reader.omissions() }
}

/** Where a lesson entered the course: by its own name, or with the whole of a part. */
interface Placed extends OutlineLesson {
  at: Path
  withPart?: string
}

const partOf = (id: string): string => id.slice(0, id.indexOf('/'))
const isSame = (a: ResolvedName, b: ResolvedName): boolean => fullName(a) === fullName(b)
const SEE_ALL = '`npx faultline lessons` lists the parts and lessons that you can choose.'

class OutlineReader {
  readonly parts: OutlinePart[] = []
  readonly problems: SourceProblem[] = []
  readonly #available: AvailableContent
  readonly #lineOf: (...path: Path) => number
  readonly #placed = new Map<string, Placed>()
  /** The course's own lessons that `drafts` names, with the place where it does. */
  readonly #drafts = new Map<string, Path>()
  /** The course's own lessons that a `without` names. */
  readonly #excluded = new Set<string>()

  constructor(available: AvailableContent, lineOf: (...path: Path) => number) {
    this.#available = available
    this.#lineOf = lineOf
  }

  addDraft(name: string, at: Path): void {
    const { parts, lessons } = this.#available
    const own = { own: [...parts.own, ...lessons.own], builtIn: [] }
    const found = this.#find('folder of yours named', name, own, at, 'Only your own parts and lessons can be drafts.')
    for (const id of lessons.own) if (id === found?.id || partOf(id) === found?.id) this.#drafts.set(id, at)
  }

  addPart(entry: PartEntry, index: number): void {
    const at = ['parts', index]
    const part = entry.part === undefined ? this.#newPart(entry, at) : this.#existingPart(entry.part, entry, at)
    if (part === null || !this.#isFirst(part, at)) return
    if (entry.lessons && entry.without) {
      const help = '`lessons` is the complete list. Remove `without`, and list only the lessons that you want.'
      this.#report([...at, 'without'], 'a part cannot have both `lessons` and `without`', help)
    }
    const chosen = entry.lessons ? this.#listedIn(part, entry.lessons, at) : this.#allOf(part, entry.without ?? [], at)
    const lessons = chosen
      .filter((one) => this.#place(one))
      .map(({ id, isBuiltIn, title }) => ({ id, isBuiltIn, title }))
    this.parts.push({ ...part, entry: index, title: entry.title, opening: entry.opening, lessons })
  }

  omissions(): SourceProblem[] {
    const isMentioned = (id: string): boolean =>
      this.#placed.get(id)?.isBuiltIn === false || this.#drafts.has(id) || this.#excluded.has(id)
    return this.#available.lessons.own
      .filter((id) => !isMentioned(id))
      .map((id) => {
        const part = this.parts.find((one) => one.id === partOf(id))
        const add = part ? `Add ${id} to the \`lessons\` of a part` : `Add ${partOf(id)} to \`parts\``
        return this.#problem(
          part ? ['parts', part.entry] : ['parts'],
          `your lesson ${id} is not in any part`,
          `${add}. To keep it out of the course for now, write \`drafts: [${id}]\`.`,
        )
      })
  }

  #existingPart(name: string, { id }: PartEntry, at: Path): ResolvedName | null {
    if (id !== undefined)
      this.#report([...at, 'id'], `the part ${name} must use its folder's name as its id`, 'Remove `id`.')
    const { parts, lessons } = this.#available
    if (resolveLessonName(name, parts).length === 0 && resolveLessonName(name, lessons).length > 0) {
      const help = `Put it into a part: \`- {title: My part, lessons: [${name}]}\`.`
      return this.#report([...at, 'part'], `${name} is a lesson, not a part`, help)
    }
    return this.#find(
      'part',
      name,
      hasPrefix(name) ? parts : { ...parts, builtIn: [] },
      [...at, 'part'],
      SEE_ALL,
      parts,
    )
  }

  #newPart({ title, lessons, id = asciiSlug(title ?? '') }: PartEntry, at: Path): ResolvedName | null {
    if (title === undefined || lessons === undefined) {
      const help = 'Name an existing part with `part`, or make a new one with both `title` and `lessons`.'
      return this.#report(at, 'this entry does not say which part it is', help)
    }
    // The badge for the whole course has the id "course".
    if (id === '' || id === 'course')
      return this.#report(at, `the part "${title}" needs an id for its address`, 'Add one, such as `id: week-1`.')
    return { id, isBuiltIn: false }
  }

  #isFirst(part: ResolvedName, at: Path): boolean {
    const other = this.parts.find(({ id }) => id === part.id)
    if (other === undefined) return true
    const line = this.#lineOf('parts', other.entry)
    const help =
      other.isBuiltIn === part.isBuiltIn
        ? 'Keep one of the two, or give a new part an `id` of its own. To split a part, give the second half `title` and `lessons`, but no `part`.'
        : `Rename your own part, or keep only ${BUILT_IN_PREFIX}${part.id}: lessons in your folder of that name join it.`
    this.#report(at, `two parts have the id ${part.id}; the other is on line ${line}`, help)
    return false
  }

  /** In a built-in part, its lessons need no prefix. */
  #listedIn(part: ResolvedName, entries: NonNullable<PartEntry['lessons']>, at: Path): Placed[] {
    const { lessons } = this.#available
    const members = this.#membersOf(part)
    return entries.flatMap((entry, i) => {
      const { lesson: name, title } = typeof entry === 'string' ? { lesson: entry, title: undefined } : entry
      const here = [...at, 'lessons', i]
      const elsewhere = hasPrefix(name) ? lessons : { ...lessons, builtIn: [] }
      const among = resolveLessonName(name, members).length > 0 ? members : elsewhere
      const found = this.#find('lesson', name, among, here, SEE_ALL, lessons)
      return found ? [{ ...found, title, at: here }] : []
    })
  }

  #allOf(part: ResolvedName, without: string[], at: Path): Placed[] {
    const members = this.#membersOf(part)
    const names = `Its lessons: ${formatCodeList([...members.builtIn, ...members.own].map(shortName))}.`
    const unprefixed = { own: [...members.own, ...members.builtIn], builtIn: [] }
    const excluded = without.flatMap(
      (name, i) =>
        this.#find(`lesson in ${part.id} named`, name, members, [...at, 'without', i], names, unprefixed) ?? [],
    )
    for (const { id, isBuiltIn } of excluded) if (!isBuiltIn) this.#excluded.add(id)
    const lessons = [
      ...members.builtIn.map((id) => ({ id, isBuiltIn: true })),
      ...members.own.filter((id) => !this.#drafts.has(id)).map((id) => ({ id, isBuiltIn: false })),
    ].filter((one) => !excluded.some((other) => isSame(one, other)))
    if (lessons.length === 0 && part.isBuiltIn)
      this.#report([...at, 'without'], `no lesson of ${part.id} is left`, 'Remove the whole part from `parts`.')
    // [D13] The part's lessons keep their order, and lessons that join it fall in by their numbers.
    const ordered = (part.isBuiltIn ? members.builtIn : members.own).flatMap((id) =>
      lessons.filter((one) => one.id === id),
    )
    const queue = [...ordered]
    return lessons
      .toSorted((a, b) => Number(a.id > b.id) - Number(a.id < b.id))
      .map((one) => ({ ...(ordered.includes(one) ? queue.shift()! : one), at, withPart: fullName(part) }))
  }

  /** The course's folder of the same name adds its lessons to a built-in part. */
  #membersOf({ id, isBuiltIn }: ResolvedName): Library {
    const { own, builtIn } = this.#available.lessons
    const isMember = (lesson: string): boolean => partOf(lesson) === id
    return { own: own.filter(isMember), builtIn: isBuiltIn ? builtIn.filter(isMember) : [] }
  }

  /** Returns false if the lesson cannot join the course. */
  #place(lesson: Placed): boolean {
    const { id, at } = lesson
    const other = this.#placed.get(id)
    const draft = lesson.isBuiltIn ? undefined : this.#drafts.get(id)
    if (draft) {
      this.#report(at, `${id} is also a draft, on line ${this.#lineOf(...draft)}`, 'Remove it from one of the lists.')
    } else if (other === undefined) {
      this.#placed.set(id, lesson)
      return true
    } else if (isSame(other, lesson)) {
      const whole = other.withPart ?? lesson.withPart
      const help = whole
        ? `It is included in the part ${whole}. To move it, add \`without: [${shortName(id)}]\` to that part.`
        : 'A lesson can appear only once in a course. Keep one of the two.'
      this.#report(at, `${fullName(lesson)} is listed twice, here and on line ${this.#lineOf(...other.at)}`, help)
    } else {
      const builtIn = lesson.isBuiltIn ? lesson : other
      const drop = builtIn.withPart
        ? `add \`without: [${BUILT_IN_PREFIX}${shortName(id)}]\` to the part ${builtIn.withPart}`
        : `remove the built-in one from line ${this.#lineOf(...builtIn.at)}`
      const help = `To teach yours instead, ${drop}. To teach both, rename your folder.`
      this.#report(at, `your lesson ${id} has the same id as a built-in lesson of this course`, help)
    }
    return false
  }

  /** `all`: where to look for a suggestion. */
  #find(what: string, name: string, among: Library, at: Path, help: string, all = among): ResolvedName | null {
    const found = resolveLessonName(name, among)
    if (found.length === 1) return found[0]!
    if (found.length > 1)
      return this.#report(
        at,
        `${name} is ambiguous`,
        `Write one of them in full: ${formatCodeList(found.map(fullName))}.`,
      )
    const near = suggestLessonName(name, all)
    return this.#report(at, `there is no ${what} ${name}`, `${near === null ? '' : `Did you mean ${near}? `}${help}`)
  }

  #report(at: Path, message: string, help: string): null {
    this.problems.push(this.#problem(at, message, help))
    return null
  }

  #problem(at: Path, message: string, help: string): SourceProblem {
    return { file: 'course.yaml', line: this.#lineOf(...at), key: '', message, help }
  }
}
