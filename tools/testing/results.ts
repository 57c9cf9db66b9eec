import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { git } from './git.ts'
import type { Outcome } from './outcomes.ts'

/** How a job of a complete run has ended. The file has a line for each, so `cat` joins the files of several shards. */
export interface Result {
  status: 'passed' | 'failed' | 'skipped'
  commit: string
  seconds: number
}

const LINE = /^(passed|failed|skipped)\t([\da-f]+)\t([\d.]+)\t(.+)$/gm

/** Returns a function that adds outcomes to the file, as those of the commit that is checked out now. */
export function recordResults(file: string, root = ROOT): (outcomes: Outcome[]) => void {
  if (git(root, 'status', '--porcelain') !== '')
    throw new Error('--results: a result belongs to a commit, so commit or remove what `git status` lists first.')
  const commit = git(root, 'rev-parse', '--short=12', 'HEAD')
  fs.mkdirSync(path.dirname(file), { recursive: true })
  return (outcomes) => {
    for (const { job, failed, skipped, seconds } of outcomes) {
      const status = failed > 0 ? 'failed' : skipped.length > 0 ? 'skipped' : 'passed'
      fs.appendFileSync(file, `${[status, commit, seconds.toFixed(1), job.name].join('\t')}\n`)
    }
  }
}

/** Returns each job's last result. Those of commits with another version number belong to another release. */
export function readResults(file: string, root = ROOT): Map<string, Result> {
  const lines = [...(fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '').matchAll(LINE)]
  const versionAt = (commit: string): string | undefined =>
    (JSON.parse(git(root, 'show', `${commit}:package.json`) ?? '{}') as { version?: string }).version
  const commits = [...new Set(lines.map((line) => line[2]!))]
  const current = commits.filter((commit) => versionAt(commit) === versionAt('HEAD'))
  return new Map(
    lines
      .filter((line) => current.includes(line[2]!))
      .map(([, status, commit, seconds, name]) => [name!, { status, commit, seconds: Number(seconds) } as Result]),
  )
}
