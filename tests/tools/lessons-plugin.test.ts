import { expect, it } from 'vitest'
import { lessons } from '../../tools/vite/lessons.ts'
import { course, lesson, SOLUTION } from '../cli/course.ts'
import { tempFolder } from './temp.ts'

/** Returns the plugin's output for a course with a valid lesson and one with a misspelt key. */
async function load(
  command: 'serve' | 'build',
  id: string,
  files?: Record<string, string>,
): Promise<{ code: unknown; warnings: string[]; emitted: string[] }> {
  const broken = lesson({ 'lesson.md': lesson()['lesson.md']!.replace('minutes', 'minuts') })
  const plugin = lessons(tempFolder(files ?? course(lesson(), broken))) as unknown as {
    configResolved(config: { command: string }): void
    load(this: object, id: string): Promise<unknown>
  }
  plugin.configResolved({ command })
  const warnings: string[] = []
  const emitted: string[] = []
  const context = {
    emitFile: ({ fileName }: { fileName: string }) => emitted.push(fileName),
    warn: (text: string) => {
      warnings.push(text)
    },
    error: (text: string) => {
      throw new Error(text)
    },
  }
  return { code: await plugin.load.call(context, id), warnings, emitted }
}

it('builds no page of lessons with problems', async () => {
  await expect(load('build', '\0virtual:lessons')).rejects.toThrow(
    'lessons/01-part/02-hello/lesson.md:5: minuts: `minuts` is not a valid key here',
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

it("[D11] a built page has the solutions of a course for self-study, but not those of a class's", async () => {
  const hasSolution = async (command: 'serve' | 'build', settings: string): Promise<boolean> => {
    const marked = lesson({ 'solution/greeter/main.py': `${SOLUTION}# only-in-the-solution\n` })
    const files = { ...course(marked), 'lessons/course.yaml': settings }
    const { code } = await load(command, '\0virtual:lesson/01-part/01-hello', files)
    return String(code).includes('only-in-the-solution')
  }
  expect(await hasSolution('build', 'title: A class\n')).toBe(false)
  expect(await hasSolution('build', 'title: A course\naudience: self-study\n')).toBe(true)
  expect(await hasSolution('serve', 'title: A class\n')).toBe(true)
})

it('[D11] the editor of a class’s built page gets no built-in lesson to copy', async () => {
  const copies = async (settings: string): Promise<string[]> => {
    const parts = 'parts: [{part: faultline/rest-apis, lessons: [first-endpoint]}]\n'
    const { emitted } = await load('build', '\0virtual:lessons', { 'lessons/course.yaml': settings + parts })
    return emitted.filter((name) => name.startsWith('authoring/') && name.includes('first-endpoint'))
  }
  expect(await copies('title: A class\n')).toEqual([])
  expect(await copies('')).toHaveLength(1)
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
