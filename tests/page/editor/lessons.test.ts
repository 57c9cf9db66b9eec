import { expect, it } from 'vitest'
import { selectTextFiles } from '../../../src/contract/files.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { overlay } from '../../../src/course/lesson/overlay.ts'
import { packagesOfCourse } from '../../../src/node/packages/course-packages.ts'
import { importRoots, type ImportRoot } from '../../../src/page/editor/python/settings.ts'
import { readLessons } from '../../../tools/vite/lessons.ts'
import { Editor, ROOT } from './pyright.ts'

it('[Y2] underlines nothing in the lessons’ solutions', async () => {
  const files: Record<string, string> = {}
  const roots: ImportRoot[] = []
  // All lessons are in one project, so that the packages are read only once.
  const lessons = await readLessons(ROOT)
  for (const { lesson } of lessons) {
    const own = selectTextFiles(overlay(lesson.start, lesson.solution))
    const within = (path: string) => `${lesson.id}/${path}`.replace(/\/$/, '')
    for (const [path, text] of Object.entries(own)) files[within(path)] = text
    for (const { root, extraPaths } of importRoots(readLab(own).lab))
      roots.push({ root: within(root), extraPaths: extraPaths.map(within) })
  }
  const editor = await Editor.open(files, { roots, added: Object.values((await packagesOfCourse(lessons)).packages) })
  const found: string[] = []
  for (const [path, text] of Object.entries(files)) {
    if (path.endsWith('.py')) for (const one of await editor.open(path, text)) found.push(`${path}:${one}`)
  }
  editor.connection.close()
  expect(Object.keys(files).length).toBeGreaterThan(20)
  expect(found).toEqual([])
})
