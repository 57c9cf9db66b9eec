import * as z from 'zod/mini'
import { HOME } from '../../contract/container.ts'
import { selectTextFiles, type Files } from '../../contract/files.ts'
import { DEFAULT_EPOCH } from '../../contract/run.ts'
import type { SpareEngine } from '../../contract/runtime.ts'
import { withoutBom } from '../../lib/without-bom.ts'

/** Replaces `lines.slice(start, end)` of a file. */
export const patchSchema = z.object({ file: z.string(), start: z.int(), end: z.int(), lines: z.array(z.string()) })

/** Larger files are not analysed, because that would take longer than the search. */
const MAX_CHARACTERS = 100_000

/** Line endings and a byte order mark make no difference to Python, nor to the numbers of lines. */
export const selectPython = (files: Files): Record<string, string> =>
  Object.fromEntries(
    Object.entries(selectTextFiles(files))
      .filter(([path, text]) => path.endsWith('.py') && !path.startsWith('checks/') && text.length <= MAX_CHARACTERS)
      .map(([path, text]) => [path, withoutBom(text).replaceAll(/\r\n?/g, '\n')]),
  )

/** Runs one of our programs that read a learner's Python, and returns the JSON that it prints. */
export async function askProgram(
  engine: Pick<SpareEngine, 'exec'>,
  program: Files,
  main: string,
  task: object,
): Promise<unknown> {
  const output = { stdout: '', stderr: '' }
  const { code, detail } = await engine.exec(
    {
      argv: ['python', main, 'task.json'],
      files: { ...program, 'task.json': JSON.stringify(task) },
      cwd: HOME,
      env: {},
      seed: 1,
      epoch: DEFAULT_EPOCH,
    },
    (stream, text) => (output[stream] += text),
  )
  if (code !== 0)
    throw new Error(
      `the code could not be analysed: ${output.stderr.trim().split('\n').slice(-3).join('\n') || detail}`,
    )
  return JSON.parse(output.stdout)
}
