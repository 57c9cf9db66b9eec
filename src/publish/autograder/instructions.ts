import path from 'node:path'
import { GRADED_RUNS } from '../../contract/grade.ts'
import { plural } from '../../lib/plural.ts'
import { BUNDLE, TEMPLATE } from './layout.ts'
import type { Manifest } from './manifest.ts'
import { TRAITS } from './platforms.ts'

export interface BuiltAutograder {
  manifest: Manifest
  out: string
  /** The package's file name and address. */
  file: string
  url: string
  /** What the platform must allow, and the score of a perfect submission on it. */
  minutes: number
  gigabytes: number
  pointsMax: number
  packageLists: string[]
  variants: number
  isWithheld: boolean
}

/** What the instructor has to do with an autograder, step by step, followed by what else they should know. */
export function instructions(built: BuiltAutograder): string {
  const steps = built.manifest.platform === 'gradescope' ? gradescopeSteps(built) : gitHubSteps(built)
  return [steps.map((step, i) => `  ${i + 1}. ${step}`).join('\n'), ...notes(built)].join('\n\n')
}

const gradescopeSteps = ({ out, pointsMax, gigabytes, minutes }: BuiltAutograder): string[] => [
  `Create a programming assignment with ${pointsMax} autograder points.`,
  `In its autograder settings, choose a container with at least ${gigabytes} GB and a timeout of ` +
    `${Math.ceil(minutes / 10) * 10} minutes. The default of 768 MB is too small.`,
  `Upload ${out} under "Configure Autograder", and try it with "Test Autograder".`,
]

function gitHubSteps({ manifest: { platform }, out, file, url }: BuiltAutograder): string[] {
  const [, repository, tag] =
    /^https:\/\/github\.com\/([\w.-]+\/[\w.-]+)\/releases\/download\/([\w.-]+)\//.exec(url) ?? []
  const upload =
    repository === undefined
      ? ''
      : `\n     gh release create ${tag} --repo ${repository} --notes ""    # unless the release exists` +
        `\n     gh release upload ${tag} --repo ${repository} "${path.join(out, file)}"`
  return [
    `Publish ${file} at ${url}, where anyone can download it. Do not commit it. One copy serves every lesson.${upload}`,
    `Push the contents of ${path.join(out, TEMPLATE)}${platform === 'github' ? ', including .github,' : ''} ` +
      'to a template repository for your learners.',
    ...(platform === 'github'
      ? []
      : [
          `Copy the contents of ${path.join(out, BUNDLE)} to CLASSROOM/autograders/ASSIGNMENT/ in your classroom50 ` +
            'repository, and push.',
        ]),
  ]
}

function notes({ manifest, packageLists, variants, isWithheld }: BuiltAutograder): string[] {
  const { platform, randomRuns, packages, scale } = manifest
  const { name, minutes, exposure } = TRAITS[platform]
  const isPublic = exposure !== null
  return [
    !isPublic && `Keep the zip private: it contains the solution${isWithheld ? ' and your withheld files' : ''}.`,
    !isPublic &&
      'Work that gets no grade appears as an error of the autograder, whose output tells you why. Look for such ' +
        'submissions before you publish the grades.',
    isPublic &&
      'Learners can read the checks, including hidden ones, and can tamper with a job in their own ' +
        'repository. For grades that count, clone the repositories and run faultline grade.',
    isPublic &&
      packageLists.length > 0 &&
      `The solution is left out, except for the packages that it lists in ${packageLists.join(', ')}.`,
    isPublic &&
      variants > 1 &&
      `The lesson has ${plural(variants, 'variant')}. The template contains the first; all are graded.`,
    randomRuns < GRADED_RUNS &&
      `To fit the limit of ${minutes} minutes on ${name}, checks with random faults make ` +
        `${randomRuns} runs. faultline grade makes ${GRADED_RUNS}, and so finds rarer mistakes.`,
    scale > 1 && `Classroom 50 accepts only whole numbers, so each point counts as ${scale} there.`,
    packages.length > 0 && `For each submission, pip fetches ${packages.join(', ')}.`,
  ].filter((note) => note !== false)
}
