import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { Archive } from '../../course/lesson/archive/archive.ts'
import type { Entry } from '../../course/lesson/archive/entries.ts'

/** Returns a test of whether an entry exists only in the working tree. Where Git cannot tell, none does. */
export function createUnstagedFilter({ file }: Archive): (entry: Entry) => boolean {
  let staged: Archive | null | undefined
  return (entry) => {
    if (staged === undefined) staged = stagedArchive(file)
    return staged !== null && !staged.has(entry)
  }
}

function stagedArchive(file: string): Archive | null {
  const git = (...args: string[]): Buffer | null => {
    const { status, stdout } = spawnSync('git', args, { cwd: path.dirname(file), maxBuffer: 1e9 })
    return status === 0 ? stdout : null
  }
  const name = path.basename(file)
  const bytes = git('cat-file', 'blob', `:./${name}`)
  if (bytes !== null) return new Archive(file, bytes)
  // A file that Git ignores, or that has a conflict, is not listed.
  return git('ls-files', '--others', '--exclude-standard', '--', name)?.length ? new Archive(file, null) : null
}
