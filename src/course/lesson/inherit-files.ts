import { selectTextFiles, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { ParsedFrontmatter } from './frontmatter.ts'
import { listDefinedChecks, namesOfChecks } from '../../contract/check-names.ts'
import { filesUnder, overlay } from './overlay.ts'

/** A milestone that a lesson continues, with the files of its folder. */
export interface EarlierMilestone {
  id: string
  files: Files
  retires: string[]
}

type Contents = Pick<Lesson, 'start' | 'solution' | 'checks' | 'milestone'>

function contentsOf(files: Files): Contents {
  return {
    start: filesUnder(files, 'start'),
    solution: filesUnder(files, 'solution'),
    checks: Object.fromEntries(
      Object.entries(selectTextFiles(files)).filter(([path]) => /^checks\/.+\.py$/.test(path)),
    ),
  }
}

/** [D16] Returns a lesson's starter, solution and checks. A milestone lays its own over those of the `earlier` ones. */
export function inheritMilestoneFiles(
  earlier: readonly EarlierMilestone[],
  files: Files,
  { data, lineOf }: ParsedFrontmatter,
  problems: SourceProblem[],
): Contents {
  const own = contentsOf(files)
  if (!data?.project && data?.continues === undefined) return own
  const before = earlier.map((one) => contentsOf(one.files))
  const model = overlay({}, ...before.map(({ solution }) => solution))
  const checks = Object.assign({}, ...before.map((one) => one.checks)) as Lesson['checks']
  const report = (file: string, message: string, help: string, line = 1): void =>
    void problems.push({ file, line, key: '', message, help })

  for (const file of data.retires ?? []) {
    const help = `Name one of these: ${Object.keys(checks).join(', ')}.`
    if (!Object.hasOwn(checks, file)) report('lesson.md', `no earlier milestone has ${file}`, help, lineOf('retires'))
  }
  for (const file of [...earlier.flatMap(({ retires }) => retires), ...(data.retires ?? [])]) delete checks[file]
  const inherited = namesOfChecks(checks)

  for (const key of ['draw', 'sitting'] as const)
    if (data[key]) report('lesson.md', `a milestone cannot have \`${key}\``, 'Remove it.', lineOf(key))
  for (const path of Object.keys(own.start).filter((one) => Object.hasOwn(model, one))) {
    const help = 'Learners have their own version of this file. Put the change in solution/, or give them a new file.'
    report(`start/${path}`, `${path} belongs to the solution of an earlier milestone`, help)
  }
  for (const [file, text] of Object.entries(own.checks)) {
    if (Object.hasOwn(checks, file)) continue
    for (const { name, line } of listDefinedChecks(file, text).filter((one) => inherited.includes(one.name)))
      report(file, `an earlier milestone also has a check ${name}`, 'Give this one another name.', line)
  }
  return {
    start: overlay({}, ...before.map(({ start }) => start), own.start),
    solution: overlay(model, own.solution),
    checks: { ...checks, ...own.checks },
    milestone: { earlier: earlier.map(({ id }) => id).reverse(), model, inherited },
  }
}
