import type { LoadedLesson } from '../../contract/lesson.ts'
import { namesOfChecks } from '../../contract/check-names.ts'

/** The minimum number of mutants in a lesson of this course. */
const MUTANTS = 5

/**
 * What a working lesson still needs before it can be merged into lessons/. `npm test` checks this for every lesson.
 * `explain`: what to add about a check that no mutant is listed to fail.
 */
export function missingBeforeMerge(
  { lesson, mutants, wrongRepairs = [] }: Pick<LoadedLesson, 'lesson' | 'mutants' | 'wrongRepairs'>,
  explain: (check: string) => string = () => '',
): string[] {
  return [
    ...(lesson.sitting?.tasks ?? [])
      .filter(({ name }) => !wrongRepairs.some(({ task }) => task === name))
      .map(({ name }) => `a wrong repair in tasks/${name}/wrong`),
    ...(mutants.length < MUTANTS && !lesson.sitting ? [`at least ${MUTANTS} mutants (it has ${mutants.length})`] : []),
    ...untestedChecks({ lesson, mutants }).map((name) => `a mutant that fails ${name}${explain(name)}`),
    ...uncited(lesson).map((url) => `the link ${url} in \`sources\``),
  ]
}

/** The checks that no mutant fails. Generated traffic is for the mistakes that nobody has written down. */
export function untestedChecks({ lesson, mutants }: Pick<LoadedLesson, 'lesson' | 'mutants'>): string[] {
  const covered = [...mutants.flatMap((mutant) => mutant.fails), ...(lesson.milestone?.inherited ?? [])]
  const isGenerated = (name: string): boolean =>
    Object.values(lesson.checks).some((text) => text.includes(`def ${name}(traffic`))
  return namesOfChecks(lesson.checks).filter((name) => !covered.includes(name) && !isGenerated(name))
}

/** Links to other sites that `sources` does not list. The part of a page to which they lead does not matter. */
function uncited({ prose, sources }: LoadedLesson['lesson']): string[] {
  const page = (url: string): string => url.split('#')[0]!
  const links = new Set(
    prose.flatMap((section) => [...section.html.matchAll(/href="(https:[^"]+)"/g)].map((match) => match[1]!)),
  )
  return [...links].filter((link) => !sources.some(({ url }) => page(url) === page(link)))
}
