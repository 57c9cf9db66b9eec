import fs from 'node:fs'
import path from 'node:path'
import { writeAtomic } from '../../node/system/files.ts'
import { BROKEN, FAILED, OK } from '../../node/errors.ts'
import { annotation, annotations } from './annotations.ts'
import { classroom50Result } from './classroom50.ts'
import { truncateMiddle, buildFeedback } from './feedback.ts'
import type { Manifest } from './manifest.ts'
import { markdownNotGraded, markdownReport } from './markdown.ts'
import type { Outcome } from './outcome.ts'

const ADVICE = {
  unusable: 'This commit has no grade. Fix the problem below and push again, or ask your instructor.',
  broken: 'The autograder failed, so this commit has no grade. Run the job again, or tell your instructor.',
}

/** Reports in a job of GitHub Actions, which is also where Classroom 50 grades. Returns the exit code. */
export function reportToGitHub(
  outcome: Outcome,
  manifest: Manifest,
  repository: string,
  lesson: string,
  log: (line: string) => void,
): number {
  if (outcome.kind !== 'graded') {
    log(annotation('Not graded', truncateMiddle(outcome.problem)))
    addToSummary(markdownNotGraded(manifest.title, ADVICE[outcome.kind], outcome.problem))
    // [AG5] After this exit code Classroom 50 publishes no release, and so collects no score.
    return BROKEN
  }
  const feedback = buildFeedback(outcome.grade, manifest.withheldSeeds)
  const failures = annotations(feedback, repository, lesson)
  for (const line of failures) log(line)
  log(`${feedback.points} of ${feedback.pointsMax} points`)
  const report = markdownReport(manifest.title, feedback)
  if (manifest.platform === 'github') {
    addToSummary(report)
    return failures.length === 0 ? OK : FAILED
  }
  // Classroom 50 copies this file to the job summary. Renaming replaces a link that the learner has put in its place.
  writeAtomic(path.join(repository, 'release-body.md'), report)
  const result = classroom50Result(feedback, manifest.scale, process.env, new Date())
  writeAtomic(path.join(repository, 'result.json'), `${JSON.stringify(result, null, 2)}\n`)
  return OK
}

function addToSummary(markdown: string): void {
  const file = process.env['GITHUB_STEP_SUMMARY']
  if (file) fs.appendFileSync(file, markdown)
}
