import { utimesSync } from 'node:fs'
import path from 'node:path'
import { onTestFinished } from 'vitest'
import { readClass, type Class, type ClassInputs } from '../../src/grading/read-class.ts'
import { formatFolderProblem } from '../../src/node/errors.ts'
import { UsageError } from '../../src/contract/usage-error.ts'
import { folder } from '../cli/faultline.ts'
import { COURSE } from './platforms/course.ts'
import type { Uploads } from './platforms/forms.ts'

interface Options extends Partial<ClassInputs> {
  /** The times of files, by their paths. */
  dates?: Record<string, string>
  /** What is given instead of the folder class/. */
  submissions?: string
  before?(dir: string): void
}

/**
 * Reads the folder class/ among these files as `faultline grade` does, without running any check. Messages have
 * relative paths.
 */
export async function classOf(
  files: Uploads,
  { dates = {}, submissions = 'class', before, ...inputs }: Options = {},
): Promise<Class> {
  const { dir, remove } = folder({ ...COURSE, ...files })
  onTestFinished(remove)
  for (const [name, date] of Object.entries(dates)) utimesSync(path.join(dir, name), new Date(date), new Date(date))
  before?.(dir)
  const cwd = process.cwd()
  process.chdir(dir)
  try {
    const withheld = 'withheld/grading.yaml' in files ? 'withheld' : undefined
    return await readClass(submissions, { course: '.', out: 'results', randomRuns: 1, withheld, ...inputs }, 'scratch')
  } catch (error) {
    throw error instanceof UsageError
      ? new Error([error.message, ...error.problems.map((one) => formatFolderProblem(one))].join('\n'))
      : error
  } finally {
    process.chdir(cwd)
  }
}

export const HELLO = 'lessons/01-part/01-hello'
