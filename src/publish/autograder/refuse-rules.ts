import path from 'node:path'
import * as z from 'zod'
import { decodeFile } from '../../contract/decode-text.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { readFiles } from '../../course/lesson/load.ts'
import { readYaml } from '../../course/lesson/yaml.ts'

/** `timezone` affects only deadlines, and the rules of other lessons are not about this autograder. */
const OF_THE_COURSE = ['seeds', 'timezone', 'lessons']
const OF_ANY_LESSON = ['release']
const OF_A_SITTING = [...OF_ANY_LESSON, 'seeds', 'editions']

const keysSchema = z.looseObject({ lessons: z.record(z.string(), z.looseObject({})).default({}) })

/** [AG8] An autograder sees one submission, but neither the class nor the clock. `readWithheld` has accepted `dir`. */
export async function refuseUnappliedRules(dir: string, { id, sitting }: Lesson): Promise<void> {
  const [name, content] = Object.entries(await readFiles(dir, [])).find(([one]) => /^grading\.ya?ml$/i.test(one))!
  const { data, lineOf } = readYaml(decodeFile(content), keysSchema, name, [])
  const unapplied = (rules: object, applied: string[], ...parents: string[]): SourceProblem[] =>
    Object.keys(rules)
      .filter((key) => !applied.includes(key))
      .map((key) => ({
        file: path.join(dir, name),
        line: lineOf(...parents, key),
        key: [...parents, key].join('.'),
        message: 'an autograder cannot apply this rule',
        help: 'Remove it here, and set it up in Gradescope or in your gradebook. To keep it, use faultline grade.',
      }))
  const own = Object.entries(data!.lessons).filter(([lesson]) => lesson === id || id.endsWith(`/${lesson}`))
  const problems = [
    ...unapplied(data!, OF_THE_COURSE),
    ...own.flatMap(([lesson, rules]) => unapplied(rules, sitting ? OF_A_SITTING : OF_ANY_LESSON, 'lessons', lesson)),
  ]
  if (problems.length > 0) throw new UsageError(`${dir} cannot be used for an autograder:`, problems)
}
