import fs from 'node:fs'
import path from 'node:path'
import { userCache } from '../../src/course/lesson/user-cache.ts'
import { writeAtomic } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Counts } from './counts.ts'
import type { Inputs } from './inputs/inputs.ts'
import { SAVED } from './inputs/project-files.ts'
import { fileNameOf, type Job } from './jobs.ts'

/** The result of a job's latest run on this machine. */
export interface JobRecord extends Counts {
  /** The digest of its inputs. */
  inputs: string
  /** For a job that can defer a part: the digest of the folder that this part waits for. */
  deferred?: string | undefined
  /** It ran without that part. */
  isBrief?: boolean
  /** The tests that skipped themselves. */
  skipped: string[]
  seconds: number
  /** The commit that was checked out. */
  commit?: string | undefined
}

/** What the repository says about a job that has passed. */
type Pass = Partial<Pick<JobRecord, 'inputs' | 'deferred'>>

export type Status = 'passed' | 'failed' | 'skipped tests' | 'not run on these sources' | 'passed only in brief'

/** A damaged file counts as none. */
function readJson<T>(file: string): T | undefined {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8')) as T
  } catch {
    return undefined
  }
}

/**
 * What is known about the jobs. This machine's records are outside the checkout, one file for each job, so copying the
 * folders of several shards together merges them. A machine without any relies on the passes saved in the repository.
 */
export class Records {
  readonly #folder: string
  readonly #savedFile: string
  readonly #saved: Record<string, Pass>

  constructor(folder = process.env['TEST_RECORDS'] || path.join(userCache(), 'test-records'), root = ROOT) {
    this.#folder = folder
    this.#savedFile = path.join(root, SAVED.passed)
    this.#saved = readJson(this.#savedFile) ?? {}
  }

  read(job: Job): JobRecord | undefined {
    return readJson(this.#fileOf(job))
  }

  write(job: Job, record: JobRecord): void {
    writeAtomic(this.#fileOf(job), JSON.stringify(record))
  }

  status(job: Job, inputs: Inputs): Status {
    const own = this.statusForRelease(job, inputs)
    const isSaved = this.#saved[job.name]?.inputs === inputs.digestOf(job)
    return own === 'passed only in brief' || (own === 'not run on these sources' && isSaved) ? 'passed' : own
  }

  /** A release trusts only this machine's records, and accepts nothing deferred. */
  statusForRelease(job: Job, inputs: Inputs): Status {
    const record = this.read(job)
    if (record?.inputs !== inputs.digestOf(job)) return 'not run on these sources'
    if (record.failed !== 0) return 'failed'
    if (record.skipped.length > 0) return 'skipped tests'
    return record.isBrief ? 'passed only in brief' : 'passed'
  }

  /** Whether the part that a job can defer has passed since the folder that it waits for last changed. */
  mayDefer(job: Job, inputs: Inputs): boolean {
    const [digest, record] = [inputs.deferredDigestOf(job), this.read(job)]
    if (digest === undefined) return false
    return record?.deferred === digest
      ? record.isBrief === true || record.failed === 0
      : this.#saved[job.name]?.deferred === digest
  }

  /** Whether the repository's saved passes have left this job out, although it existed then. */
  isOwed(job: Job): boolean {
    return job.name in this.#saved && this.#saved[job.name]!.inputs === undefined
  }

  /** The names of the jobs for which the last run with a time limit had no time. */
  get left(): string[] | undefined {
    return readJson(path.join(this.#folder, 'left.json'))
  }

  set left(names: string[]) {
    writeAtomic(path.join(this.#folder, 'left.json'), JSON.stringify(names))
  }

  /** Writes into the repository what has passed on these sources. Returns the number of those jobs. */
  save(jobs: Job[], inputs: Inputs): number {
    const passes = jobs.map((job): [string, Pass] => [
      job.name,
      {
        ...(this.status(job, inputs) === 'passed' && { inputs: inputs.digestOf(job) }),
        ...(this.mayDefer(job, inputs) && { deferred: inputs.deferredDigestOf(job) }),
      },
    ])
    const lines = passes.map(([name, pass]) => `  ${JSON.stringify(name)}: ${JSON.stringify(pass)}`)
    writeAtomic(this.#savedFile, `{\n${lines.join(',\n')}\n}\n`)
    return passes.filter(([, pass]) => pass.inputs).length
  }

  #fileOf(job: Job): string {
    return path.join(this.#folder, `${fileNameOf(job)}.json`)
  }
}
