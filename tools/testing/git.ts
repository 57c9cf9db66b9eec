import { spawnSync } from 'node:child_process'

/** Returns what a Git command prints; undefined if it fails, as in a copy without history. */
export function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity })
  return status === 0 ? stdout.trimEnd() : undefined
}

/** Lists the files that differ from a commit, new and removed ones included; undefined if there is no such commit. */
export function changedSince(root: string, commit: string): string[] | undefined {
  const changed = git(root, 'diff', '--name-only', '--no-renames', '-z', '--end-of-options', commit, '--')
  const added = git(root, 'ls-files', '--others', '--exclude-standard', '-z') ?? ''
  return changed === undefined ? undefined : `${changed}\0${added}`.split('\0').filter(Boolean)
}
