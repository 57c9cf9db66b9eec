import fs from 'node:fs'
import path from 'node:path'
import { requireCompleteRun } from '../../tools/release/conditions.ts'
import { readArguments } from '../../tools/testing/arguments.ts'
import { git } from '../../tools/testing/git.ts'
import { Inputs } from '../../tools/testing/inputs/inputs.ts'
import type { Job } from '../../tools/testing/jobs.ts'
import { planRun, type DueJob } from '../../tools/testing/plan.ts'
import { Records, type JobRecord } from '../../tools/testing/records.ts'
import { tempFolder } from './temp.ts'

export const jobOf = (name: string, more: Partial<DueJob> = {}): DueJob => ({
  name,
  runner: 'node',
  file: `tests/${name}/it.test.ts`,
  isQuick: false,
  isBrief: false,
  ...more,
})

export const namesOf = (jobs: Job[] = []): string[] => jobs.map(({ name }) => name)

/** Makes a project of these files, in which all the jobs have passed. */
export function project(files: Record<string, string>, jobs: Job[]) {
  const root = tempFolder({ '.gitignore': '*.log\n/out/\n', ...files })
  let folder = tempFolder({})
  const records = (): Records => new Records(folder, root)
  const record = (job: Job, more: Partial<JobRecord> = {}): void => {
    const inputs = new Inputs(root)
    const digests = { inputs: inputs.digestOf(job), deferred: inputs.deferredDigestOf(job) }
    const commit = git(root, 'rev-parse', 'HEAD')
    records().write(job, { ...digests, passed: 1, failed: 0, skipped: [], seconds: 1, commit, ...more })
  }
  for (const job of jobs) record(job)
  const plan = (...args: string[]): DueJob[] =>
    planRun(jobs, readArguments(args, {}), { root, inputs: new Inputs(root), records: records() }).due
  return {
    root,
    records,
    record,
    plan,
    due: (...args: string[]): string[] => namesOf(plan(...args)),
    edit(file: string, text = '// edited\n'): void {
      fs.mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
      fs.appendFileSync(path.join(root, file), text)
    },
    commit(): void {
      const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false']
      for (const args of [['init'], ['add', '--all'], [...identity, 'commit', '--message=Change']]) git(root, ...args)
    },
    save: (): number => records().save(jobs, new Inputs(root)),
    moveToNewMachine(): void {
      folder = tempFolder({})
    },
    release: (): void => requireCompleteRun(jobs, new Inputs(root), records()),
  }
}
