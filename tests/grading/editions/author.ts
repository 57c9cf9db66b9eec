import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, vi } from 'vitest'
import { archiveCommand, type ArchiveCommand } from '../../../src/cli/commands/archive.ts'
import type { SittingRecord } from '../../../src/contract/sitting.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { redrawSitting } from '../../../src/course/sitting/redraw.ts'
import { listEditions } from '../../../src/grading/editions/in-edition.ts'
import { listFiles } from '../../../src/node/system/files.ts'
import { QUIZ_FOLDER } from '../../course/sitting/quiz.ts'
import { tempFolder } from '../../tools/temp.ts'

export const HELLO = 'lessons/01-part/01-hello'
export const MAIN = 'greeter/main.py'

/** Somebody who edits and archives a course with these files. Paths are relative to the course. */
export function author(files: Record<string, string>) {
  const root = tempFolder(files)
  const at = (name: string): string => path.join(root, name)
  const read = (name: string): string => fs.readFileSync(at(name), 'utf8')
  return {
    root,
    at,
    read,
    /** Every file by its path. */
    snapshot: () => Object.fromEntries(listFiles(root, (name) => name === '.git').map((name) => [name, read(name)])),
    edit(name: string, from: string | RegExp, to: string): void {
      expect(read(name)).toMatch(from)
      fs.writeFileSync(at(name), read(name).replace(from, to))
    },
    async archive(names: string[] = [''], options: ArchiveCommand = {}) {
      let stdout = ''
      const writing = vi.spyOn(process.stdout, 'write').mockImplementation((text) => Boolean((stdout += String(text))))
      const code = await archiveCommand(names.map(at), options).finally(() => writing.mockRestore())
      return { code, stdout }
    },
    git: (...args: string[]): string =>
      execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@example.com', ...args], {
        cwd: root,
        encoding: 'utf8',
        stdio: 'pipe',
      }),
    /** The first line of a file in each of a lesson's earlier starters. */
    async earlier(lesson = HELLO, file = MAIN): Promise<string[]> {
      const { earlier = [], problems } = await loadLesson(at(lesson))
      expect(problems).toEqual([])
      return earlier.map(({ start }) => (start[file] as string).split('\n')[0]!)
    },
    async planOf(record: SittingRecord) {
      return redrawSitting(record, listEditions(await loadLesson(at(QUIZ_FOLDER))))!.plan
    },
  }
}
