import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, it, vi } from 'vitest'
import { buildExportManifest, MANIFEST } from '../../src/lab/export/manifest.ts'
import { app, course, lesson, project, SOLUTION } from './course.ts'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 90_000 })

const inFolder = ownFolders()

const SCRIPT = (code: string): Record<string, string> => ({
  'compose.yaml': 'services:\n  shop:\n    build: ./shop\n    command: python main.py\n    volumes: ["./data:/data"]\n',
  'shop/main.py': code,
})
const BYTES = Uint8Array.of(0x53, 0xff, 0, 0xfe)

describe('the files of a project', () => {
  it('are all there for its services, also those that are no text, of any name, and by links inside of it', async () => {
    const dir = inFolder({
      ...SCRIPT(
        'from names import NAME\nprint(NAME, open("model.bin", "rb").read(), open("/data/model.bin", "rb").read(), open("__proto__").read())',
      ),
      'shop/model.bin': BYTES,
      'data/model.bin': BYTES,
      'common/names.py': 'NAME = "common"\n',
    })
    writeFileSync(path.join(dir, 'shop/__proto__'), 'proto')
    symlinkSync('../common/names.py', path.join(dir, 'shop/names.py'))
    symlinkSync(inFolder({ 'x.py': '' }), path.join(dir, 'shop/outside'))
    const run = await faultline(dir, 'run', '.', '--for', '1s')
    expect(run.stdout).toContain("common b'S\\xff\\x00\\xfe' b'S\\xff\\x00\\xfe' proto")
    expect(run.stderr).toMatch(
      /^shop\/outside is left out: it is a link to \/.*, outside the folder\. Replace the link with a copy of the file\.\n$/,
    )
    expect((await faultline(dir, 'export', '.', '--out', 'made')).code).toBe(0)
    expect(new Uint8Array(readFileSync(path.join(dir, 'made/shop/model.bin')))).toEqual(BYTES)
  })

  it('may be Python in another encoding that they declare; one that does not is named, with the way out', async () => {
    const latin = (text: string): Uint8Array => Buffer.from(text, 'latin1')
    const dir = inFolder({
      ...project(),
      'greeter/main.py': latin(`# -*- coding: latin-1 -*-\n# Gr\u00fc\u00dfe\n${SOLUTION}`),
    })
    // Each check's world restores the files, including one with the name of an object's property.
    writeFileSync(path.join(dir, 'greeter/__proto__'), 'x')
    expect(await faultline(dir, 'test', '.')).toMatchObject({ code: 0, stderr: '' })
    writeFileSync(path.join(dir, 'greeter/main.py'), latin(`# Gr\u00fc\u00dfe\n${SOLUTION}`))
    const { code, stdout } = await faultline(dir, 'test', '.')
    expect(code).toBe(1)
    expect(stdout).toContain('main.py')
    expect(stdout).toContain('Save it as UTF-8')
  })
})

describe('what a learner hands in', () => {
  const LESSON = ['--lesson', 'lessons/01-part/01-hello']

  it('may be the zip that the page makes', async () => {
    const added = { 'faultline/plugin.py': 'x' }
    const exported = { ...added, [MANIFEST]: JSON.stringify(buildExportManifest('Hello', added)) }
    const entries = Object.entries({ ...project(), 'greeter/model.bin': BYTES, ...exported }).map(([name, file]) => [
      `01-hello/${name}`,
      typeof file === 'string' ? strToU8(file) : file,
    ])
    const dir = inFolder({
      ...course(lesson()),
      'mine.zip': zipSync(Object.fromEntries(entries) as Record<string, Uint8Array>),
      'broken.zip': 'PK',
    })
    const graded = await faultline(dir, 'test', 'mine.zip', ...LESSON)
    expect(graded).toMatchObject({ code: 0, stderr: '' })
    expect(graded.stdout).toContain('3 of 3 points')
    expect(await faultline(dir, 'test', 'broken.zip')).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(
        /^faultline: broken.zip cannot be unpacked: .*Download the project again/,
      ) as string,
    })
  })

  it('[G1] is graded by what the lesson asks for: what it does not ask to change is the lesson\u2019s own, and named', async () => {
    const helper = {
      'start/stock/main.py': app('', '{"hello": "world"}'),
      'start/compose.yaml': `${project()['compose.yaml']!}  stock: {build: ./stock, command: uvicorn main:app --host 0.0.0.0 --port 8002, expose: [8002]}\n`,
    }
    const checks = 'def test_stock(lab):\n    assert lab.get("http://stock:8002/hello").json() == {"hello": "world"}\n'
    const dir = inFolder(course(lesson({ ...helper, 'checks/test_stock.py': checks })))
    mkdirSync(path.join(dir, 'mine/greeter'), { recursive: true })
    mkdirSync(path.join(dir, 'mine/stock'))
    writeFileSync(path.join(dir, 'mine/compose.yaml'), 'services: {}')
    writeFileSync(path.join(dir, 'mine/greeter/main.py'), SOLUTION)
    writeFileSync(path.join(dir, 'mine/stock/main.py'), 'simpler')
    const { code, stdout, stderr } = await faultline(dir, 'test', 'mine', ...LESSON)
    expect(stderr).toBe(
      "Graded with the lesson's own version of these files, which you were not asked to change: compose.yaml, stock/main.py\n",
    )
    expect(stdout).toContain('all passed')
    expect(code).toBe(0)
  })
})
