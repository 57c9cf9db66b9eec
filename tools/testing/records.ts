import fs from 'node:fs'
import path from 'node:path'
import { CACHE } from '../../src/cli/installed/home.ts'
import { writeAtomic } from '../../src/node/system/files.ts'
import type { Counts } from './counts.ts'
import { fileNameOf, type Job } from './jobs.ts'

/** The result of a job's latest run. */
export interface JobRecord extends Counts {
  /** The digest of its inputs. */
  inputs: string
  /** The tests that skipped themselves. */
  skipped: string[]
  seconds: number
  /** When it ended, in ms since 1970. */
  ended: number
}

export type Status = 'passed' | 'failed' | 'skipped tests' | 'not run on these sources'

/**
 * One file for each job, so copying the folders of several shards together merges them. The folder is outside the
 * checkout, so that a fresh clone knows whose turn it is.
 */
export class Records {
  readonly #folder: string

  constructor(folder = process.env['TEST_RECORDS'] || path.join(CACHE, 'test-records')) {
    this.#folder = folder
  }

  /** A damaged record counts as none. */
  read(job: Job): JobRecord | undefined {
    try {
      return JSON.parse(fs.readFileSync(this.#fileOf(job), 'utf8')) as JobRecord
    } catch {
      return undefined
    }
  }

  write(job: Job, record: JobRecord): void {
    writeAtomic(this.#fileOf(job), JSON.stringify(record))
  }

  status(job: Job, inputs: string): Status {
    const record = this.read(job)
    if (record?.inputs !== inputs) return 'not run on these sources'
    if (record.failed !== 0) return 'failed'
    return record.skipped.length > 0 ? 'skipped tests' : 'passed'
  }

  #fileOf(job: Job): string {
    return path.join(this.#folder, `${fileNameOf(job)}.json`)
  }
}
