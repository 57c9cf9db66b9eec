import path from 'node:path'
import { expect, it } from 'vitest'
import { getServerSystem } from '../../src/contract/lab.ts'
import { buildStarterFiles } from '../../src/contract/milestones.ts'
import { loadLessons } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { Lessons } from '../../tools/testing/inputs/lessons.ts'
import { ProjectFiles } from '../../tools/testing/inputs/project-files.ts'

// @ignores docs/ tests/ README.md CONTRIBUTING.md SECURITY.md CHANGELOG.md deploy/ .ci/ .github/

/** The servers whose folder is not named after them. */
const FOLDERS: Record<string, string> = {
  'otel-collector': 'collector',
  'google-functions': 'cloud-functions',
  'azure-functions': 'cloud-functions',
  lambda: 'lambda-platform',
}

it("a lesson's jobs depend on every server that its lab really has", async () => {
  const project = new ProjectFiles(ROOT)
  const lessons = new Lessons(project)
  const missing: string[] = []
  const seen = new Set<string>()
  for (const { lesson } of await loadLessons(path.join(ROOT, 'lessons'))) {
    const files = [...lessons.serversOf(lesson.id)].flatMap((folder) => project.in(folder))
    for (const { lab } of [buildStarterFiles(lesson), overlay(lesson.start, lesson.solution)].map((one) =>
      readLab(one),
    ))
      for (const server of [
        ...lab!.services.flatMap((one) => getServerSystem(one) ?? []),
        ...(lab!.cluster ? ['kubernetes'] : []),
      ]) {
        seen.add(server)
        if (!files.some((file) => file.includes(`/${FOLDERS[server] ?? server}/`)))
          missing.push(`${lesson.id}: ${server}`)
      }
  }
  expect(missing, 'Add a word to SERVERS in tools/testing/inputs/lessons.ts').toEqual([])
  expect([...seen]).toEqual(expect.arrayContaining(['kafka', 'postgres', 'lambda', 'kubernetes']))
})
