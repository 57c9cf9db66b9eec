import path from 'node:path'
import { readExported } from '../../src/cli/commands/export.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import type { ExportInput } from '../../src/lab/export/export-input.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { isLessonName, runnableLesson } from '../../src/node/find-lessons.ts'
import { hasDriver, prepare } from '../conformance/servers/pool.ts'

/** One version of a lesson's files. `only`: the names of the checks to compare, if not all. */
export interface Subject {
  variant: string
  exported: ExportInput
  only: string[]
}

export interface Choice {
  starter: boolean
  /** How many of a lesson's mutants to take. */
  mutants: number
}

/** Returns the solution or the starter, and a sample of the mutants; or why none of them can run on this machine. */
export async function subjectsOf(
  dir: string,
  choice: Choice,
  say: (text: string) => void,
): Promise<Subject[] | string> {
  if (!isLessonName(dir)) return [{ variant: path.basename(dir), exported: await readExported(dir, false), only: [] }]
  const { lesson, mutants } = await runnableLesson(dir)
  if (lesson.sitting) return 'a drill or an exam has no checks'
  const exported = await readExported(dir, !choice.starter)
  const obstacle = obstacleIn(exported, say)
  if (obstacle !== '') return obstacle
  const count = Math.min(choice.mutants, mutants.length)
  const sample = Array.from({ length: count }, (_, i) => mutants[Math.floor(((i + 0.5) * mutants.length) / count)]!)
  return [
    { variant: choice.starter ? 'starter' : 'solution', exported, only: [] },
    ...sample.map(({ name, overlay: own, fails }) => {
      const files = overlay(lesson.start, lesson.solution, own)
      return { variant: name, exported: { ...exported, files, lab: readLab(files).lab! }, only: fails }
    }),
  ]
}

function obstacleIn({ lab, hasWorld }: ExportInput, say: (text: string) => void): string {
  if (lab.cluster) return 'its export is for a Kubernetes cluster, and has no checks'
  if (lab.services.some((service) => service.function)) return "its functions need the clouds' own images"
  if (hasWorld) return 'its outside world is not exported'
  return [...new Set(lab.services.map(({ broker = '' }) => broker).filter(hasDriver))]
    .map((system) => prepare(system, say))
    .flatMap((side) => ('missing' in side ? [side.missing] : []))
    .join('; ')
}
