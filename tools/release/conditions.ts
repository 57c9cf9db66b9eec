import { NumberedEditions } from '../../src/course/lesson/archive/numbered-editions.ts'
import { plural } from '../../src/lib/plural.ts'
import { git } from '../testing/git.ts'
import type { Inputs } from '../testing/inputs/inputs.ts'
import type { Job } from '../testing/jobs.ts'
import type { Records } from '../testing/records.ts'

const SHOWN = 8

/** Throws unless every job has passed on these sources, with nothing skipped or deferred. */
export function requireCompleteRun(jobs: Job[], inputs: Inputs, records: Records): void {
  const byStatus = Map.groupBy(jobs, (job) => records.statusForRelease(job, inputs))
  byStatus.delete('passed')
  if (byStatus.size === 0) return
  const lines = [...byStatus].map(([status, some]) => {
    const names = some.slice(0, SHOWN).map(({ name }) => name)
    return `  ${status} (${plural(some.length, 'job')}): ${names.join(', ')}${some.length > SHOWN ? ', ...' : ''}`
  })
  throw new Error(
    `No release: the complete run has not passed on these sources.\n${lines.join('\n')}\n` +
      '`npm run test:all -- --release` runs just these jobs, and names the tests that fail or are skipped.',
  )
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
        'Run `npx node tools/release/publish-edition.ts`, commit the result, and run the tests.',
    )
}
