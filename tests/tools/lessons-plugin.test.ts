import { expect, it } from 'vitest'
import { lessons } from '../../tools/vite/lessons.ts'
import { course, lesson } from '../cli/course.ts'
import { tempFolder } from './temp.ts'

/** Returns the plugin's output for a course with a valid lesson and one with a misspelt key. */
async function load(
  command: 'serve' | 'build',
  id: string,
  files?: Record<string, string>,
): Promise<{ code: unknown; warnings: string[] }> {
  const broken = lesson({ 'lesson.md': lesson()['lesson.md']!.replace('minutes', 'minuts') })
  const plugin = lessons(tempFolder(files ?? course(lesson(), broken))) as unknown as {
    configResolved(config: { command: string }): void
    load(this: object, id: string): Promise<unknown>
  }
  plugin.configResolved({ command })
  const warnings: string[] = []
  const context = {
    emitFile() {},
    warn: (text: string) => {
      warnings.push(text)
    },
    error: (text: string) => {
      throw new Error(text)
    },
  }
  return { code: await plugin.load.call(context, id), warnings }
}

it('builds no page of lessons with problems', async () => {
  await expect(load('build', '\0virtual:lessons')).rejects.toThrow(
    'lessons/01-part/02-hello/lesson.md:5: minuts: `minuts` is not a key here',
  )
})

it('shows the others while one is being written, and says what is wrong over that one', async () => {
  const index = await load('serve', '\0virtual:lessons')
  expect(index.warnings.join()).toContain('lessons/01-part/02-hello/lesson.md:5: minuts')
  expect(index.code).toContain('01-part/02-hello')
  const hello = String((await load('serve', '\0virtual:lesson/01-part/01-hello')).code)
  expect(hello).toContain('Say hello')
  expect(hello).toContain(String.raw`\"lab\":{\"name\":`)
  await expect(load('serve', '\0virtual:lesson/01-part/02-hello')).rejects.toThrow(
    'This lesson has problems:\n  lessons/01-part/02-hello/lesson.md:5: minuts',
  )
})

it("[K7] has the course's name; what is wrong in course.yaml is said once, not for each lesson", async () => {
  const named = (text: string) => ({ ...course(lesson(), lesson()), 'lessons/course.yaml': text })
  expect((await load('build', '\0virtual:lessons', named('title: Distributed systems\n'))).code).toContain(
    'export const title = "Distributed systems"',
  )
  const error: Error = await load('build', '\0virtual:lessons', named('title: A course\nreports: nobody\n')).then(
    () => {
      throw new Error('it was built')
    },
    (reason: Error) => reason,
  )
  expect(error.message.split('\n')).toEqual([
    'The lessons have problems:',
    expect.stringMatching(/^ {2}lessons\/course\.yaml:2: reports: /),
  ])
})
