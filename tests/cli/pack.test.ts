import { readFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { course, lesson, project } from './course.ts'
import { faultline } from './faultline.ts'
import { ownFolders } from './own-folders.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 })

const inFolder = ownFolders()
afterEach(() => vi.unstubAllEnvs())

const MAIN =
  'import numpy\nfrom fastapi import FastAPI\napp = FastAPI()\n@app.get("/hello")\ndef hello(): return numpy.fft.rfft([1, 1]).real.tolist()\n'
const CHECK = 'def test_status(lab):\n    assert lab.get("http://greeter:8001/hello").json() == [2, 0]\n'

describe('[P13] faultline pack', () => {
  it('lists, adds and removes packs without changing anything, and refuses other names', async () => {
    const dir = inFolder({})
    expect(await faultline(dir, 'pack', 'add', 'NumPy')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/is already installed/) as string,
    })
    expect(await faultline(dir, 'pack', 'remove', 'numpy')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/was not removed/) as string,
    })
    expect((await faultline(dir, 'pack', 'list')).stdout).toMatch(/^numpy \S+ \(added\).*\nmsgspec \S+ \(added\)/)
    expect(await faultline(dir, 'pack', 'add', 'torch')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('there is no pack torch. The packs are: numpy, msgspec') as string,
    })
  })

  it('a project whose lock names a pack runs without the index, and keeps its lock', async () => {
    vi.stubEnv('PIP_NO_INDEX', '1')
    const lock = 'numpy==2.6.0rc1 --hash=sha256:e716de8a724cf127b8a0accf200d13cc1f985021dfa99894085ea60c16755da8\n'
    const dir = inFolder(
      project({
        'greeter/main.py': MAIN,
        'greeter/requirements.txt': 'numpy\nmsgspec\n',
        'faultline.lock': lock,
        'checks/test_hello.py': CHECK,
      }),
    )
    expect(await faultline(dir, 'test', '.')).toMatchObject({ code: 0, stderr: '' })
    expect(readFileSync(path.join(dir, 'faultline.lock'), 'utf8')).toBe(lock)
  })

  it('a library gets the pack that it needs', async () => {
    const dir = inFolder({
      'requirements.txt': 'jsonschema==4.25.1\nreferencing==0.37.0\njsonschema-specifications==2025.9.1\n',
    })
    const code = 'import jsonschema; jsonschema.validate(5, {"$ref": "#/$defs/a", "$defs": {"a": {"type": "string"}}})'
    expect((await faultline(dir, 'exec', '.', '--', 'python', '-c', code)).stderr).toContain(
      "ValidationError: 5 is not of type 'string'",
    )
  })

  it("a solution may import NumPy although its lesson's starter does not ask for it", async () => {
    const own = inFolder(course(lesson({ 'solution/greeter/main.py': MAIN, 'checks/test_hello.py': CHECK })))
    const work = inFolder(project({ 'greeter/main.py': MAIN }))
    const place = path.join(own, 'lessons/01-part/01-hello')
    const { code, stdout, stderr } = await faultline(work, 'test', '.', '--lesson', place)
    expect(code, stdout + stderr).toBe(0)
  })
})
