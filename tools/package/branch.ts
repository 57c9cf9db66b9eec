import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/**
 * Commits a package's folder as the only content of a branch, so that npm can install it from the repository's address.
 * Checks nothing out. The branch has a single commit, so that installing it fetches no older versions.
 */
export function commitPackage(
  folder: string,
  { repository, branch, message }: { repository: string; branch: string; message: string },
): void {
  const temp = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-branch-'))
  const git = (...args: string[]): string => {
    const env = { ...process.env, GIT_INDEX_FILE: path.join(temp, 'index') }
    const { status, stdout, stderr, error } = spawnSync('git', args, { cwd: repository, env, encoding: 'utf8' })
    if (status !== 0) throw new Error(`git ${args[0]}: ${stderr?.trim() || error?.message || ''}`)
    return stdout.trim()
  }
  try {
    git('check-ref-format', '--branch', branch)
    if (git('branch', '--show-current') === branch)
      throw new Error(
        `the branch ${branch} is checked out here, and the package would replace all that it holds. Name another one.`,
      )
    // Includes files that the repository's own rules ignore.
    git('-c', 'core.autocrlf=false', `--work-tree=${folder}`, 'add', '--all', '--force', '--', folder)
    // npm checks the branch out, and Git for Windows would change its line endings.
    fs.writeFileSync(path.join(temp, '.gitattributes'), '* -text\n')
    const attributes = git('hash-object', '-w', '--no-filters', path.join(temp, '.gitattributes'))
    git('update-index', '--add', '--cacheinfo', `100644,${attributes},.gitattributes`)
    git('update-ref', `refs/heads/${branch}`, git('commit-tree', git('write-tree'), '-m', message))
  } finally {
    fs.rmSync(temp, { recursive: true, force: true })
  }
}
