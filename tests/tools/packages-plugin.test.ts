import type { Plugin } from 'vite'
import { afterEach, expect, it, vi } from 'vitest'
import { OFFLINE_NEEDS } from '../../src/contract/offline.ts'
import { loadLessons } from '../../src/course/lesson/load.ts'
import type { SitePackage } from '../../src/lab/packages/site.ts'
import { neededFiles } from '../../src/page/device/offline/stores/needed-files.ts'
import { packageFiles } from '../../src/publish/site/package-files.ts'
import { lessonPackages } from '../../tools/vite/packages.ts'
import { course, lesson } from '../cli/course.ts'
import { wheel } from '../cli/wheels.ts'
import { tempFolder } from './temp.ts'

afterEach(() => vi.unstubAllEnvs())

const fileOf = ({ key }: SitePackage): string => `packages/${key}.zip`

async function built(root: string): Promise<{ list: SitePackage[]; files: string[] }> {
  const plugin = lessonPackages(root) as Plugin & {
    load(id: string): Promise<string>
    generateBundle(this: object): Promise<void>
  }
  const files: string[] = []
  await plugin.generateBundle.call({ emitFile: ({ fileName }: { fileName: string }) => files.push(fileName) })
  return {
    list: JSON.parse((await plugin.load('\0virtual:packages')).replace('export default ', '')) as SitePackage[],
    files,
  }
}

it('[P10] a build has the packages that its lessons ask for, each in a file of its own', async () => {
  vi.stubEnv('PIP_NO_INDEX', '1')
  vi.stubEnv('PIP_FIND_LINKS', tempFolder(Object.fromEntries([wheel('planted_words', '1.5', 'HELLO = "hello"\n')])))
  const { list, files } = await built(
    tempFolder(course(lesson({ 'start/greeter/requirements.txt': 'fastapi\nplanted-words\n' }))),
  )
  expect(list).toEqual([
    {
      name: 'planted-words',
      version: '1.5',
      requires: [],
      key: expect.stringMatching(/^planted-words-1\.5-[0-9a-f]{12}$/) as string,
      archiveSha256: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
    },
  ])
  expect(files).toEqual([...list.map(fileOf), OFFLINE_NEEDS])
})

it('[P10] a build has no packages if its lessons ask for none', async () => {
  expect(await built(tempFolder(course(lesson())))).toEqual({ list: [], files: [OFFLINE_NEEDS] })
})

it('[P10] [K25] a large package is compressed, and only the lessons that use it pay for it', async () => {
  vi.stubEnv('PIP_NO_INDEX', '1')
  const source = `WORDS = "${'hello '.repeat(50_000)}"\n`
  vi.stubEnv('PIP_FIND_LINKS', tempFolder(Object.fromEntries([wheel('many_words', '1.0', source)])))
  const all = await loadLessons(tempFolder(course(lesson({ 'start/greeter/requirements.txt': 'many-words\n' }))))
  const { list, lessons, files, needs } = await packageFiles(all)
  const [[name, content]] = [...files] as [[string, Uint8Array]]
  expect(name).toBe(`${fileOf(list[0]!)}.xz`)
  expect(list[0]!.compressed).toEqual({ size: needs.packages[0]!.size, xz: content.length })
  expect(content.length).toBeLessThan(10_000)
  expect(lessons).toEqual([all[0]!.lesson.id])
  const offline = (part: string) =>
    neededFiles({ manifests: { sandbox: { files: [] }, editor: { files: [] } }, needs }, [part]).map(
      ({ address }) => address,
    )
  expect(offline(all[0]!.lesson.part.id)).toContain(name)
  expect(offline('another')).not.toContain(name)
})
