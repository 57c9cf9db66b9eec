import { sha256 } from '../../../src/node/system/files.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { siteOf } from '../../../tests/browser/sites.ts'
import type { Job } from '../jobs.ts'
import { Graph, type Distances } from './graph.ts'
import { onlyFor } from './lessons.ts'
import { contains, ProjectFiles, type Place } from './project-files.ts'

const digest = (lines: string[]): string => sha256(lines.join('\n')).slice(0, 12)

/** The file itself, and each folder that it is in. */
const placesAround = (file: string): Place[] => [
  file,
  ...[...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index + 1)),
]

/** What each job depends on, in the project as it was when this object was made. */
export class Inputs {
  readonly #project: ProjectFiles
  readonly #graph: Graph
  readonly #distances = new Map<string, Distances>()
  readonly #digests = new Map<string, string>()
  readonly #hashes = new Map<Place, string>()

  constructor(root = ROOT) {
    this.#project = new ProjectFiles(root)
    this.#graph = new Graph(this.#project)
  }

  /** A job that has passed with this digest need not run again. */
  digestOf(job: Job): string {
    if (!this.#digests.has(job.name)) {
      const lines = [...this.#of(job).keys()].map((place) =>
        job.lesson && /^tests\/.*\.ts$/.test(place) && this.#project.has(place)
          ? `${place} ${sha256(onlyFor(job.lesson, this.#project.read(place)))}`
          : this.#hashOf(place),
      )
      this.#digests.set(
        job.name,
        digest([
          job.file,
          String(job.runner === 'browser' && siteOf(job.file)),
          ...((job.lesson ?? job.benchmark) ? [] : (job.batch?.all ?? [])),
          ...lines.sort(),
        ]),
      )
    }
    return this.#digests.get(job.name)!
  }

  /** The digest of what the deferred part of a job waits for; undefined if it has no such part. */
  deferredDigestOf({ defersUntil }: Job): string | undefined {
    return defersUntil && digest([this.#hashOf(defersUntil)])
  }

  /** How directly these files affect a job: 0 for its own test file or lesson, and Infinity if they do not. */
  distance(job: Job, files: readonly string[]): number {
    const distances = this.#of(job)
    if (job.reads) return files.some((file) => job.reads!.test(file)) ? 1 : Infinity
    return files.reduce(
      (least, file) => Math.min(least, ...placesAround(file).map((place) => distances.get(place) ?? Infinity)),
      Infinity,
    )
  }

  uses(job: Job, file: string): boolean {
    return this.distance(job, [file]) < Infinity
  }

  /** Whether a job may run a script, rather than read it among others. */
  runs(job: Job, script: string): boolean {
    return this.#of(job).has(script)
  }

  /** Whether it is a surprise that a job opens this file. */
  overlooks(job: Job, file: string): boolean {
    if (!this.#project.has(file) || this.uses(job, file)) return false
    return !this.#graph.ignoredBy(job).some((place) => contains(place, file))
  }

  /** Whether the text of a job's tests or their helpers matches. */
  mentions(job: Job, pattern: RegExp): boolean {
    return job.runner !== 'tools' && pattern.test(this.#graph.testCodeOf(job))
  }

  /** Lists the files that have been written since the digests were taken. */
  touched(): string[] {
    return this.#project.touched()
  }

  #of(job: Job): Distances {
    const key = `${job.file} ${job.lesson ?? job.benchmark}`
    if (!this.#distances.has(key)) {
      const read = job.reads && this.#project.names.filter((file) => job.reads!.test(file))
      this.#distances.set(key, read ? new Map(read.map((file) => [file, 1])) : this.#graph.inputsOf(job))
    }
    return this.#distances.get(key)!
  }

  #hashOf(place: Place): string {
    if (!this.#hashes.has(place))
      this.#hashes.set(place, digest(this.#project.in(place).map((file) => `${file} ${this.#project.hash(file)}`)))
    return this.#hashes.get(place)!
  }
}
