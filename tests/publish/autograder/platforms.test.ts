import { execFile } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { writeFiles } from '../../../src/publish/autograder/folders.ts'
import { toFileContent, type Files } from '../../../src/contract/files.ts'
import { course, lesson, SOLUTION, START } from '../../cli/course.ts'
import { faultline, folder, type Ended } from '../../cli/faultline.ts'

const WITHHELD = `def test_has_no_other_page(lab):
    assert lab.get("http://greeter:8001/other").status == 404
`
const BROKEN = 'from fastapi import FastAPI\n\napp = FastAPI(\n'

/** These tests run the autograders' scripts as each platform does, in a temporary folder and without a network. */
describe.runIf(process.platform === 'linux')('an autograder', { timeout: 240_000 }, () => {
  const { dir, remove } = folder({
    ...course(lesson()),
    'grading/grading.yaml': 'seeds: [101]\n',
    'grading/01-hello/checks/test_more.py': WITHHELD,
    // Keeps setup.sh from changing this machine.
    'bin/apt-get': '#!/bin/sh\n',
  })
  const at = (...names: string[]): string => path.join(dir, ...names)
  const read = (...names: string[]): string => fs.readFileSync(at(...names), 'utf8')
  const env = {
    PATH: [at('bin'), path.dirname(process.execPath), process.env['PATH']].join(':'),
    HOME: dir,
    npm_config_offline: 'true',
    AUTOGRADER_ROOT: at('root'),
    RUNNER_TEMP: dir,
    GITHUB_STEP_SUMMARY: at('summary.md'),
  }
  const run = (cwd: string, [command, ...args]: string[], more = {}): Promise<Ended> =>
    new Promise((resolve) => {
      const child = execFile(command!, args, { cwd, env: { ...env, ...more } }, (_error, stdout, stderr) =>
        resolve({ code: child.exitCode, stdout, stderr }),
      )
    })
  /** Runs the package that setup.sh has installed, so that building from a package is tested as well. */
  const build = (...args: string[]): Promise<Ended> =>
    run(dir, [process.execPath, at('root/faultline/package/dist/main.js'), 'build', '--autograder', ...args])
  const server = createServer(({ url }, response) => {
    if (fs.existsSync(at(url!))) fs.createReadStream(at(url!)).pipe(response)
    else response.writeHead(404).end()
  })
  const address = (name: string): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`
  const packageIn = (name: string): string => fs.readdirSync(at(name)).find((file) => file.endsWith('.tgz'))!

  beforeAll(async () => {
    fs.chmodSync(at('bin/apt-get'), 0o755)
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const built = await faultline(dir, 'build', '--autograder', '--withheld', 'grading')
    expect(built).toMatchObject({ code: 0, stdout: expect.stringMatching(/4 autograder points[^]*1\.5 GB/) })
    const entries = Object.entries(unzipSync(fs.readFileSync(at('01-hello-gradescope.zip'))))
    for (const [name, bytes] of entries) {
      if (name.endsWith('.tgz')) fs.writeFileSync(at('root/source', name), bytes)
      else writeFiles(at('root/source'), { [name]: toFileContent(bytes) })
    }
    fs.copyFileSync(at('root/source/run_autograder'), at('root/run_autograder'))
    fs.chmodSync(at('root/run_autograder'), 0o755)
    expect(await run(at('root'), ['bash', 'source/setup.sh'])).toMatchObject({ code: 0, stderr: '' })
  }, 300_000)
  afterAll(() => {
    server.close()
    remove()
  })

  function submit(files: Files): Promise<Ended> {
    for (const name of ['submission', 'results']) {
      fs.rmSync(at('root', name), { recursive: true, force: true })
      fs.mkdirSync(at('root', name))
    }
    writeFiles(at('root/submission'), files)
    return run(at('root'), ['./run_autograder'])
  }

  async function onGradescope(files: Files): Promise<any> {
    expect(await submit(files)).toMatchObject({ code: 0, stderr: '' })
    return JSON.parse(read('root/results/results.json'))
  }

  it('[AG3] [AG4] gives a lone correct file full marks on Gradescope', async () => {
    const { score, tests, output } = await onGradescope({ 'main.py': SOLUTION, 'report.pdf': '%PDF' })
    expect([score, output]).toEqual([4, expect.stringContaining('report.pdf')])
    expect(tests.map(({ visibility }: any) => visibility)).toEqual(['visible', 'visible', 'after_published'])
  })

  it('[AG4] explains a failed check on Gradescope', async () => {
    const { score, tests } = await onGradescope({ 'greeter/main.py': START.replace('{}', '{"hello": "moon"}') })
    expect([score, tests[0]]).toEqual([
      2,
      expect.objectContaining({ score: 0, output: expect.stringMatching(/moon[^]*Hint/) }),
    ])
  })

  it('[AG4] reports a service that does not start once on Gradescope', async () => {
    expect(await onGradescope({ 'greeter/main.py': BROKEN })).toMatchObject({
      score: 0,
      tests: [{ name: 'greeter did not start', output: expect.stringMatching(/line 3[^]*SyntaxError/) }],
    })
  })

  it('[AG5] gives an essay no score on Gradescope, and tells the staff what it expected', async () => {
    const ended = await submit({ 'essay.txt': 'Hello' })
    expect(ended).toMatchObject({ code: 2, stdout: expect.stringMatching(/Not graded[^]*main\.py/) })
    expect(fs.readdirSync(at('root/results'))).toEqual([])
  })

  it('[AG1] [AG4] runs in GitHub Actions, once its package is published', async () => {
    const built = await build('github', '--download-from', address('release'), '--out', 'github')
    expect(built).toMatchObject({ code: 0, stderr: '' })
    expect(packageIn('github')).toBe(packageIn('root/source'))
    const repository = at('github/template')
    const install = (): Promise<Ended> => run(repository, ['bash', '.github/faultline/install.sh', at('runner')])
    const grade = (): Promise<Ended> =>
      run(repository, ['bash', '.github/faultline/grade.sh', at('runner'), repository])
    expect(await install()).toMatchObject({ code: 2, stderr: expect.stringContaining('has to publish the file') })
    writeFiles(at('release'), { [packageIn('github')]: 'another file' })
    expect(await install()).toMatchObject({ code: 2, stderr: expect.stringContaining('is not the file') })
    fs.renameSync(at('github', packageIn('github')), at('release', packageIn('release')))
    expect(await install()).toMatchObject({ code: 0 })
    writeFiles(repository, { 'greeter/main.py': BROKEN })
    expect(await grade()).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^::error file=greeter\/main\.py,line=3,/),
    })
    writeFiles(repository, { 'greeter/main.py': SOLUTION })
    expect(await grade()).toMatchObject({ code: 0, stdout: '3 of 3 points\n' })
    expect(read('summary.md')).toContain('## Hello: 3 of 3 points')
  })

  it('[AG1] [AG4] writes result.json for Classroom 50', async () => {
    const built = await build('classroom50', '--download-from', address('c50'), '--out', 'c50')
    expect(built).toMatchObject({ code: 0, stderr: '' })
    writeFiles(at('c50/template'), { 'greeter/main.py': SOLUTION, '.classroom50.yaml': 'classroom: a\n' })
    const ended = await run(at('c50/template'), ['python3', at('c50/autograder/autograder.py')], {
      HOME: process.env['HOME'],
      CLASSROOM: 'a',
      ASSIGNMENT: 'b',
      ASSIGNMENT_TYPE: 'individual',
      OWNER: 'learner-one',
      SUBMISSION_TAG: 'submit/1',
      COMMIT_URL: 'commit',
      RELEASE_URL: 'release',
      REVIEW_URL: 'review',
    })
    expect(ended).toMatchObject({ code: 0, stderr: '' })
    expect(JSON.parse(read('c50/template/result.json'))).toEqual({
      schema: 'classroom50/result/v1',
      classroom: 'a',
      assignment: 'b',
      assignment_type: 'individual',
      owner: 'learner-one',
      submission: 'submit/1',
      commit: 'commit',
      release: 'release',
      review: 'review',
      datetime: expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/),
      score: 3,
      'max-score': 3,
      tests: [
        { 'test-name': 'It says hello', passed: true, score: 2, 'max-score': 2 },
        { 'test-name': expect.any(String), passed: true, score: 1, 'max-score': 1 },
      ],
    })
    expect(read('c50/template/release-body.md')).toContain('3 of 3 points')
  })

  it('[AG2] is not built if the solution fails a withheld check', async () => {
    writeFiles(dir, { 'grading/01-hello/checks/test_more.py': WITHHELD.replace('404', '200') })
    expect(await build('--withheld', 'grading', '--out', 'wrong.zip')).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/would not get full marks[^]*test_has_no_other_page/),
    })
    expect(fs.existsSync(at('wrong.zip'))).toBe(false)
  })
})
