import path from 'node:path'
import { loadLesson } from '../../course/lesson/load.ts'
import { reportToGitHub } from '../../publish/autograder/github.ts'
import { gradeOne } from '../../publish/autograder/grade-one.ts'
import { reportToGradescope, seedOfSubmitter } from '../../publish/autograder/gradescope.ts'
import { lessonPath, readManifest, type Manifest } from '../../publish/autograder/manifest.ts'
import type { Outcome } from '../../publish/autograder/outcome.ts'
import { fetchPackages } from '../../publish/autograder/python-packages.ts'
import { printLine } from '../output/print.ts'

/** `faultline autograde AUTOGRADER SUBMISSION`: grades one submission, and reports as the platform expects. */
export async function autogradeCommand(autograder: string, given: string): Promise<number> {
  const manifest = readManifest(autograder)
  const submission = path.resolve(given)
  const outcome = await outcomeFor(autograder, manifest, submission)
  return manifest.platform === 'gradescope'
    ? reportToGradescope(outcome, manifest, path.dirname(submission), printLine)
    : reportToGitHub(outcome, manifest, submission, path.resolve(autograder, lessonPath(manifest)), printLine)
}

const NO_SEED =
  "The seeds in grading.yaml list neither the submitter's email address nor their name, so their tasks are unknown."

async function outcomeFor(autograder: string, manifest: Manifest, submission: string): Promise<Outcome> {
  const { sittingSeeds, packages } = manifest
  const seed = sittingSeeds && seedOfSubmitter(sittingSeeds, path.dirname(submission))
  if (sittingSeeds && seed === undefined) return { kind: 'unusable', problem: NO_SEED }
  const outcome = await gradeOne(autograder, manifest, submission, seed)
  if (packages.length === 0 || outcome.kind !== 'graded') return outcome
  if (outcome.grade.points === outcome.grade.pointsMax) return outcome
  // [AG5] Correct work fails, too, if the lesson's packages cannot be fetched.
  const fetched = await fetchPackages((await loadLesson(path.join(autograder, lessonPath(manifest)))).lesson)
  const missing = packages.filter((name) => !fetched.includes(name))
  return missing.length === 0 ? outcome : { kind: 'broken', problem: `pip could not fetch ${missing.join(', ')}.` }
}
