import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { courseVersion, faultlineVersion, gradingSources } from '../../src/node/versions.ts'
import { writeAtomic } from '../../src/node/system/files.ts'
import { collectSources } from '../../src/node/system/imports.ts'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'

const temp = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-versions-'))
afterAll(() => fs.rmSync(temp, { recursive: true, force: true }))

const COURSE = {
  'lessons/01-part/module.yaml': 'title: A part\n',
  'lessons/01-part/01-one/lesson.md': '---\ntitle: One\n---\n',
  'lessons/01-part/01-one/checks/test_one.py': 'def test_one(lab):\n    pass\n',
  'sandbox-templates/shop/compose.yaml': 'services: {}\n',
}

function courseOf(files: Record<string, string>): string {
  const root = fs.mkdtempSync(path.join(temp, 'course-'))
  for (const [name, text] of Object.entries(files)) writeAtomic(path.join(root, name), text)
  return root
}

describe('versions', () => {
  it('[Z9] Faultline has the version of its package and a digest', async () => {
    expect(await faultlineVersion()).toMatch(/^\d+\.\d+\.\d+\+[0-9a-f]{8}$/)
  })

  it.each(['--version', '-V'])('[Z9] faultline %s prints it', async (option) => {
    expect(await faultline(temp, option)).toEqual({ code: 0, stdout: `${await faultlineVersion()}\n`, stderr: '' })
  })

  it('[Z9] the digest covers what the graders import, start or build on, but not the page or the school', () => {
    const sources = gradingSources()
    expect(sources).toEqual(
      expect.arrayContaining([
        'src/shell/execute.ts',
        'src/servers/kubernetes/control-plane.ts',
        'src/node/sandbox/guest.ts',
        'src/runtime/run-request.ts',
        'src/node/packages/best_files.py',
        'python/faultline/plugin.py',
        'python/requirements.lock',
        'sandbox-templates/fastapi-pair/compose.yaml',
      ]),
    )
    expect(sources.filter((name) => /^(src\/(page|cli\/school|cli\/check)|python\/native)\//.test(name))).toEqual([])
  })

  it('[Z9] following the imports finds every module that the bundler puts into the command', () => {
    const bundled = JSON.parse(fs.readFileSync(path.join(CACHE, 'command/sources.json'), 'utf8')) as string[]
    const found = new Set(collectSources(ROOT, ['src/cli/main.ts', 'src/cli/bundled/places.ts']))
    expect(bundled.length).toBeGreaterThan(1000)
    expect(bundled.filter((name) => name.startsWith('src/') && !found.has(name))).toEqual([])
  })

  it('[Z9] a course has one version, whichever of its folders is named', async () => {
    const root = courseOf(COURSE)
    const version = await courseVersion(root)
    expect(version).toMatch(/^[0-9a-f]{8}$/)
    expect(await courseVersion(path.join(root, 'lessons'))).toBe(version)
    expect(await courseVersion(path.join(root, 'lessons/01-part/01-one'))).toBe(version)
  })

  it('[Z9] line endings, the order of files, caches and archived editions do not change it', async () => {
    const onWindows = Object.entries(COURSE)
      .reverse()
      .map(([name, text]) => [name, `\uFEFF${text.replaceAll('\n', '\r\n')}`] as const)
    const litter = {
      'lessons/01-part/01-one/checks/__pycache__/test_one.pyc': 'x',
      'lessons/01-part/01-one/.DS_Store': 'x',
      'lessons/editions/files/0123': 'x',
      'lessons/01-part/01-one/editions.jsonl': 'x',
      'sandbox-templates/base.editions.jsonl': 'x',
      'site/index.html': 'x',
    }
    expect(await courseVersion(courseOf({ ...Object.fromEntries(onWindows), ...litter }))).toBe(
      await courseVersion(courseOf(COURSE)),
    )
  })

  it.each(Object.keys(COURSE))('[Z9] a change of %s changes it', async (name) => {
    expect(await courseVersion(courseOf({ ...COURSE, [name]: '# other\n' }))).not.toBe(
      await courseVersion(courseOf(COURSE)),
    )
  })
})
