import { posix } from 'node:path'
import * as z from 'zod'
import { decodeFile } from '../../contract/decode-text.ts'
import { toFileBytes, computeBinarySize, type Files } from '../../contract/files.ts'
import { readSelfReport, type SelfReport } from '../../contract/self-report.ts'
import { SITTING_FILE } from '../../contract/sitting.ts'
import { isArchiveName } from '../../node/archive/entries.ts'
import { readSitting } from '../sitting-file.ts'
import { openNestedArchive, type Bundle } from './bundles.ts'
import type { Catalogue } from './catalogue.ts'
import { getLessonFolderName } from './lesson-names.ts'
import { matchFilesToLesson } from './match-files-to-lesson.ts'
import { isDocument, NOT_IN_PROJECT, formatTruncatedList, type UnusedInput } from './unused-inputs.ts'

/** A lesson's files in a bundle. `sources`: for each path in the project, the bundle's file. */
export interface SubmittedProject {
  bundle: Bundle
  place: string
  lesson: string
  files: Files
  sources: Map<string, string>
  /** From the record that lists it. */
  reported?: SelfReport | undefined
}

/** Something that was meant as a submission but cannot be graded. `lesson` is '' if that is unknown too. */
export interface RejectedSubmission {
  place: string
  lesson: string
  problem: string
}

export interface SortedBundle {
  found: SubmittedProject[]
  rejected: RejectedSubmission[]
  unused: UnusedInput[]
}

const recordSchema = z.object({
  format: z.literal('faultline-record'),
  lessons: z.array(z.looseObject({ lesson: z.string(), folder: z.string() })),
})

type RecordedFolders = ReadonlyMap<string, Pick<SubmittedProject, 'lesson' | 'reported'>>

/** Limits on archives within archives, for one upload. */
const MAX_DEPTH = 4
const MAX_ARCHIVES = 100
const MAX_CHARACTERS = 256 * 1024 * 1024

/**
 * [GR1] Sorts every file of a bundle: into a lesson's project, into a rejected submission, or among the unused.
 * `assignment`: the lesson that the bundle's download is for, if that is known.
 */
export async function sortBundle(top: Bundle, catalogue: Catalogue, assignment?: string): Promise<SortedBundle> {
  const sorted: SortedBundle = { found: [], rejected: [], unused: [] }
  const queue = [{ bundle: top, depth: 0 }]
  let characters = 0
  for (const { bundle, depth } of queue) {
    const own = new Sorting(bundle, catalogue, assignment)
    own.run()
    sorted.found.push(...own.found)
    sorted.rejected.push(...own.rejected)
    sorted.unused.push(...own.unused, ...bundle.left.map(({ path, why }) => ({ place: bundle.placeOf(path), why })))
    for (const name of own.rest) {
      if (!isArchiveName(name)) sorted.unused.push({ place: bundle.placeOf(name), why: NOT_IN_PROJECT })
      else if (depth >= MAX_DEPTH || queue.length >= MAX_ARCHIVES || characters > MAX_CHARACTERS) {
        const problem = 'it is nested too deeply in other archives, or there are too many. Unpack it yourself'
        sorted.rejected.push({ place: bundle.placeOf(name), lesson: '', problem })
      } else {
        const nested = await openNestedArchive(bundle, name, toFileBytes(bundle.files[name]!))
        for (const file of Object.values(nested.files))
          characters += typeof file === 'string' ? file.length : computeBinarySize(file)
        queue.push({ bundle: nested, depth: depth + 1 })
      }
    }
  }
  return sorted
}

/** Sorts the files of one bundle, without opening the archives in it. */
class Sorting implements SortedBundle {
  readonly found: SubmittedProject[] = []
  readonly rejected: RejectedSubmission[] = []
  readonly unused: UnusedInput[] = []
  /** The files that are not accounted for yet. */
  readonly rest: Set<string>
  readonly #bundle: Bundle
  readonly #catalogue: Catalogue
  readonly #assignment: string | undefined

  constructor(bundle: Bundle, catalogue: Catalogue, assignment: string | undefined) {
    this.#bundle = bundle
    this.#catalogue = catalogue
    this.#assignment = assignment
    this.rest = new Set(Object.keys(bundle.files))
  }

  run(): void {
    const { place, problem } = this.#bundle
    const named = this.#catalogue.namedBy(this.#bundle, this.#assignment)
    if (problem !== '') return this.#reject(place, named, `${problem}. Submit a new zip of the project`, [])
    const damaged = this.#takeSittings()
    const grouped = this.#takeLessonFolders()

    const loose = [...this.rest].filter((name) => !grouped.has(name))
    const work = loose.filter((name) => !isDocument(name) && !isArchiveName(name))
    if (work.length === 0) return
    const isSpare = this.found.length + this.rejected.length + grouped.size > 0
    const lesson = named ?? this.#catalogue.recognised(this.#filesOf(work))
    if (!isSpare && work.every((name) => damaged.has(name))) {
      for (const name of work) this.#reject(this.#bundle.placeOf(name), lesson, damaged.get(name)!, [name])
    } else if (lesson !== undefined) this.#take(place, lesson, loose, isSpare)
    else if (!isSpare) {
      const example = getLessonFolderName([...this.#catalogue.graded.keys()][0]!)
      const wayOut = `Use --lesson, or put the name of the lesson's folder, such as ${example}, in the submission's name`
      this.#reject(
        place,
        undefined,
        `its lesson could not be identified (found ${formatTruncatedList(work)}). ${wayOut}`,
        work,
      )
    }
  }

  /** Returns the JSON files that name no lesson, each with what is wrong with it as a sitting. */
  #takeSittings(): Map<string, string> {
    const bundle = this.#bundle
    const others = new Map<string, string>()
    for (const name of [...this.rest].filter((one) => /\.json$/i.test(one))) {
      const [sitting, place] = [readSitting(toFileBytes(bundle.files[name]!)), bundle.placeOf(name)]
      if ('problem' in sitting) {
        if (sitting.lesson === undefined) others.set(name, sitting.problem)
        else if (this.#isWanted(place, sitting.lesson, [name]))
          this.#reject(place, sitting.lesson, sitting.problem, [name])
      } else if (this.#isWanted(place, sitting.record.lesson, [name])) {
        const {
          record: { lesson },
          text,
        } = sitting
        this.found.push({
          bundle,
          place,
          lesson,
          files: { [SITTING_FILE]: text },
          sources: new Map([[SITTING_FILE, name]]),
        })
        this.#settle([name])
      }
    }
    return others
  }

  /** Takes the folders that a record lists, or that are named for a lesson. Returns their files. */
  #takeLessonFolders(): Set<string> {
    const recorded = recordedIn(this.#bundle.files)
    this.#settle(recorded.own)
    const groups = Map.groupBy([...this.rest], (name) => this.#folderFor(name, recorded.folders))
    groups.delete('')
    for (const [key, names] of groups) {
      const [lesson, folder] = key.split('\0') as [string, string]
      const place = groups.size > 1 ? this.#bundle.placeOf(folder) : this.#bundle.place
      this.#take(place, lesson, names, false, recorded.folders.get(folder)?.reported)
    }
    return new Set([...groups.values()].flat())
  }

  /** Returns the lesson and the folder or file on this path that is named for it, joined by \0; '' if there is none. */
  #folderFor(name: string, recorded: RecordedFolders): string {
    const parts = name.split('/')
    for (const [i, part] of parts.entries()) {
      const folder = parts.slice(0, i + 1).join('/')
      const isFile = i === parts.length - 1
      const ids =
        isFile && !part.endsWith('.py') ? [] : this.#catalogue.names.exactly(isFile ? part.slice(0, -3) : part)
      const inPart = ids.find((id) => id.startsWith(`${parts[i - 1]}/`))
      const lesson = recorded.get(folder)?.lesson ?? inPart ?? this.#catalogue.oneOf(ids, this.#assignment)
      if (lesson !== undefined) return `${lesson}\0${folder}`
    }
    return ''
  }

  /** Places files in a lesson's project. If they are spare, it is no problem that they are not the lesson's. */
  #take(where: string, lesson: string, names: readonly string[], isSpare: boolean, reported?: SelfReport): void {
    if (!this.#isWanted(where, lesson, names)) return
    const own = this.#catalogue.graded.get(lesson)!
    // The record of a part has the platform's files beside a sitting.
    if (own.sitting && this.found.some((one) => one.lesson === lesson)) return this.#settle(names)
    const sources = own.sitting
      ? {
          problem: `expected ${this.#catalogue.expectedFiles(lesson)}, but found only ${formatTruncatedList(names)}`,
          isAmbiguous: false,
        }
      : matchFilesToLesson(this.#filesOf(names), own)
    if (sources instanceof Map) {
      const files = Object.fromEntries(
        [...sources.keys()].sort().map((file) => [file, this.#bundle.files[sources.get(file)!]!]),
      )
      this.found.push({ bundle: this.#bundle, place: where, lesson, sources, files, ...(reported && { reported }) })
      this.#settle(sources.values())
    } else if (sources.isAmbiguous || !(isSpare || names.some(isArchiveName) || names.every(isDocument))) {
      this.#reject(where, lesson, sources.problem, names)
    }
  }

  /** Whether work for a lesson is graded here. If not, its files become unused. */
  #isWanted(place: string, lesson: string, names: readonly string[]): boolean {
    if (this.#catalogue.graded.has(lesson) && (this.#assignment ?? lesson) === lesson) return true
    const reason =
      this.#assignment === undefined ? 'is not being graded' : `is not this assignment (${this.#assignment})`
    this.unused.push({ place, why: `it is for ${lesson}, which ${reason}` })
    this.#settle(names)
    return false
  }

  #reject(place: string, lesson: string | undefined, problem: string, names: readonly string[]): void {
    const known = lesson !== undefined && this.#catalogue.graded.has(lesson) ? lesson : ''
    this.rejected.push({ place, lesson: this.#assignment ?? known, problem })
    this.#settle(names)
  }

  #settle(names: Iterable<string>): void {
    for (const name of names) this.rest.delete(name)
  }

  #filesOf(names: readonly string[]): Files {
    return Object.fromEntries(names.map((name) => [name, this.#bundle.files[name]!]))
  }
}

/** Reads the records of parts, as the page makes them: the lesson of each folder, and the record's own two files. */
function recordedIn(files: Files): { folders: RecordedFolders; own: string[] } {
  const records = Object.keys(files)
    .filter((name) => posix.basename(name) === 'record.json')
    .flatMap((name) => {
      try {
        return [
          {
            root: posix.dirname(name),
            ...recordSchema.parse(JSON.parse(decodeFile(files[name]!))),
          },
        ]
      } catch {
        return []
      }
    })
  return {
    folders: new Map(
      records.flatMap(({ root, lessons }) =>
        lessons.map((one) => [posix.join(root, one.folder), { lesson: one.lesson, reported: readSelfReport(one) }]),
      ),
    ),
    own: records.flatMap(({ root }) => [posix.join(root, 'record.json'), posix.join(root, 'README.txt')]),
  }
}
