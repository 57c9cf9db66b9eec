import { NumberedEditions } from '../../src/course/lesson/archive/numbered-editions.ts'
import { plural } from '../../src/lib/plural.ts'
import { git } from '../testing/git.ts'
import type { Job } from '../testing/jobs.ts'
import { namesText } from '../testing/print.ts'
import { readResults } from '../testing/results.ts'

/**
 * Throws unless every job has passed in the file of `results`, with nothing skipped. Returns the commit on which that
 * run began, if there have been fixes since.
 */
export function requireCompleteRun(root: string, jobs: Job[], results: string): string | undefined {
  const known = readResults(results, root)
  const byStatus = Map.groupBy(jobs, ({ name }) => known.get(name)?.status ?? 'not run for this version')
  byStatus.delete('passed')
  const lines = [...byStatus].map(([status, some]) => `  ${status} (${plural(some.length, 'job')}): ${namesText(some)}`)
  if (lines.length > 0)
    throw new Error(
      `No release: the complete run has not passed.\n${lines.join('\n')}\n` +
        `\`npm run test:all -- --results ${results}\` runs just these jobs, and names the tests that fail or are skipped.`,
    )
  const commits = new Set(jobs.map(({ name }) => known.get(name)!.commit))
  const first = git(root, 'merge-base', '--octopus', 'HEAD', ...commits)
  return first === git(root, 'rev-parse', 'HEAD') ? undefined : first
}

/** Throws unless the sources are those of a commit, and no other commit has been released under this number. */
export function requireOwnCommit(root: string, version: string): void {
  const changes = git(root, 'status', '--porcelain')
  if (changes === undefined) throw new Error(`No release: ${root} is not a Git checkout. Make the release in a clone.`)
  if (changes !== '') throw new Error(`No release: commit or remove these changes first.\n${changes}`)
  const tagged = git(root, 'rev-parse', '--verify', `refs/tags/v${version}^{commit}`)
  if (tagged !== undefined && tagged !== git(root, 'rev-parse', 'HEAD'))
    throw new Error(
      `No release: the tag v${version} belongs to commit ${tagged.slice(0, 8)}. ` +
        'Choose a new number with `npm version --no-git-tag-version NUMBER`, commit it, and run the tests.',
    )
}

/** Throws unless the lessons' edition is closed. Otherwise a later edit would change the courses that have adopted it. */
export function requirePublishedEdition(root: string): void {
  const editions = new NumberedEditions(root)
  const { latest, digests, folders } = editions
  if (
    latest > digests.length ||
    folders.some((folder) => editions.archiveOf(folder).entries.some(({ draft }) => draft))
  )
    throw new Error(
      `No release: edition ${latest} of the lessons is not published. ` +
        'Run `node tools/release/publish-edition.ts`, and commit the result.',
    )
}
