import fs from 'node:fs'
import path from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { gradeCommand, type GradeCommand } from '../../src/cli/commands/grade.ts'
import { getFileText } from '../../src/contract/files.ts'
import { Grader } from '../../src/grading/grader.ts'
import type { Results } from '../../src/grading/results.ts'
import { folder } from '../cli/faultline.ts'
import { COURSE, mainOf, POINTS, projectOf, type LessonName } from './platforms/course.ts'

const NAMES = ['Ann', 'Bob', 'Cy', 'Di', 'Ed', 'Flo']
export const ROSTER = `name,number\n${NAMES.map((name, i) => `${name},${4100 + i}\n`).join('')}`

/** A learner's project, which states the points that it gets. */
export const upload = (who: string, lesson: LessonName, points: number, code = ''): Record<string, string> =>
  Object.fromEntries(
    Object.entries(projectOf(`${mainOf(lesson, 'right')}${code}# points: ${points}\n`)).map(([file, text]) => [
      `class/${who}/${lesson}/${file}`,
      text,
    ]),
  )

/** Returns a function that gives all that has been printed. */
export function capturePrinting(): () => string {
  const spies = [process.stderr, process.stdout].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true))
  onTestFinished(() => void vi.restoreAllMocks())
  return () => spies.flatMap(({ mock }) => mock.calls.map(([text]) => String(text))).join('')
}

/** Runs `faultline grade` without the sandbox. All files date from noon on 3 March 2027. */
export async function grade(
  yaml: string,
  uploads: Record<string, string>,
  options: (at: (name: string) => string) => Partial<GradeCommand> = () => ({ trustFileTimes: true }),
) {
  const { dir, remove } = folder({ ...COURSE, ...uploads, 'withheld/grading.yaml': yaml, 'roster.csv': ROSTER })
  onTestFinished(remove)
  const [at, noon, printed] = [(name: string) => path.join(dir, name), new Date('2027-03-03T12:00Z'), capturePrinting()]
  for (const name of Object.keys(uploads)) fs.utimesSync(at(name), noon, noon)
  vi.spyOn(Grader.prototype, 'grade').mockImplementation(async (_, files) => {
    const points = Number(/# points: (\d)/.exec(getFileText(files, 'greeter/main.py')!)![1])
    return { points, pointsMax: POINTS, problem: '', checks: [] }
  })
  const inputs = { course: dir, withheld: at('withheld'), roster: [at('roster.csv')], out: at('out') }
  const code = await gradeCommand(at('class'), { ...inputs, randomRuns: 1, seconds: 60, proof: false, ...options(at) })
  const { out } = { ...inputs, ...options(at) }
  const read = (name: string): string => fs.readFileSync(path.join(out, name), 'utf8')
  const json = JSON.parse(read('results.json')) as Results & { results: Results['standings'] }
  const points = json.results.map((one) => `${one.learner} ${one.lesson.slice(11)} ${one.points}`)
  return { code, json, points, read, out, printed: printed() }
}
