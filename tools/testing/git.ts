import { spawnSync } from 'node:child_process'

/** Returns what a Git command prints; undefined if it fails, as in a copy without history. */
export function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity })
  return status === 0 ? stdout.trimEnd() : undefined
}

/**
 * Returns the files that have changed since this branch left `since`, new and removed ones included. Each has the age
 * of its last change: 0 if that is not committed, 1 for the latest commit, and so on.
 */
export function changesSince(root: string, since: string): Map<string, number> {
  const format = ['--name-only', '--no-renames', '-z']
  const log = git(root, 'log', ...format, '--format=%x01', '--end-of-options', `${since}..HEAD`, '--')
  if (log === undefined)
    throw new Error(
      `--since ${since}: this clone has no such commit or branch. Try --since HEAD or --since origin/main; ` +
        'in a shallow clone, run `git fetch --unshallow` first.',
    )
  const edited = git(root, 'diff', ...format, 'HEAD', '--')
  const added = git(root, 'ls-files', '--others', '--exclude-standard', '-z')
  const changes = new Map<string, number>()
  for (const [age, files] of `${edited}${added}${log}`.split('\u0001').entries())
    for (const file of files.split(/[\0\n]/)) if (file !== '' && !changes.has(file)) changes.set(file, age)
  return changes
}
