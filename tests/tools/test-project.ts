import fs from 'node:fs'
import path from 'node:path'
import { git } from '../../tools/testing/git.ts'
import type { Job } from '../../tools/testing/jobs.ts'
import { tempFolder } from './temp.ts'

export const jobOf = (name: string, more: Partial<Job> = {}): Job => ({
  name,
  runner: 'node',
  file: `tests/${name}.test.ts`,
  isQuick: false,
  ...more,
})

export const namesOf = (jobs: Iterable<Job> = []): string[] => [...jobs].map(({ name }) => name)

/** Makes a Git repository whose first commit has these files. */
export function repository(files: Record<string, string>) {
  const root = tempFolder(files)
  /** Returns the new commit. */
  const commit = (): string => {
    const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false']
    git(root, 'add', '--all')
    git(root, ...identity, 'commit', '--allow-empty', '--message=Change')
    return git(root, 'rev-parse', 'HEAD')!
  }
  const write = (file: string, text = '// edited\n'): void => fs.writeFileSync(path.join(root, file), text)
  git(root, 'init')
  return { root, first: commit(), commit, write }
}
