import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect } from 'vitest'
import { listFiles } from '../../../src/node/system/files.ts'

interface Ended {
  status: number | null
  stdout: string
  stderr: string
}

/** Runs a command in a folder. */
export type Shell = (cwd: string, command: string, ...args: string[]) => Ended

export const shellWith =
  (env: NodeJS.ProcessEnv): Shell =>
  (cwd, command, ...args) => {
    const { status, stdout, stderr } = spawnSync(command, args, { cwd, env, encoding: 'utf8' })
    return { status, stdout, stderr }
  }

/** Runs `npm install` in a new folder. */
export function install(run: Shell, folder: string, ...args: string[]): string {
  fs.mkdirSync(folder)
  fs.writeFileSync(path.join(folder, 'package.json'), '{}\n')
  const { status, stderr } = run(folder, 'npm', 'install', '--no-audit', '--no-fund', ...args)
  expect(status, stderr).toBe(0)
  return folder
}

/** Commits everything in a folder to the branch main of a new repository. */
export function commitAll(run: Shell, folder: string): void {
  for (const args of [
    ['init', '--initial-branch=main'],
    ['config', 'user.email', 'author@school.example'],
    ['config', 'user.name', 'An author'],
    ['add', '--all'],
    ['commit', '--quiet', '--no-gpg-sign', '--message', 'First'],
  ])
    expect(run(folder, 'git', ...args)).toMatchObject({ status: 0 })
}

const LESSON = 'lessons/01-rest-apis/01-hello'

/** An instructor's main job, in a folder in which Faultline is installed: new course, check, grade and build. */
export function teachCourse(run: Shell, folder: string, ...buildOptions: string[]): void {
  const installed = path.join(folder, 'node_modules', 'faultline')
  const before = listFiles(installed)
  const quiet = { status: 0, stderr: '' }
  expect(run(folder, 'npx', 'faultline', 'new', 'course', 'course', 'REST APIs')).toMatchObject(quiet)
  const at = (...names: string[]): string => path.join(folder, 'course', ...names)
  const faultline = (...args: string[]): Ended => run(at(), 'npx', 'faultline', ...args)

  fs.writeFileSync(
    at(LESSON, 'world.ts'),
    `import { delay, http, HttpResponse } from 'faultline/world'
export const handlers = [http.get('http://outside.example/', async () => { await delay(300); return HttpResponse.json({}) })]
`,
  )
  const checked = faultline('check')
  expect(checked, checked.stdout).toMatchObject({ ...quiet, stdout: expect.stringContaining('1 lesson, 5 variants') })

  fs.cpSync(at(LESSON, 'solution'), at('submissions/learner-one'), { recursive: true })
  expect(faultline('grade', 'submissions', '--lesson', LESSON, '--out', 'results')).toMatchObject({ status: 0 })
  expect(fs.readFileSync(at('results/results.json'), 'utf8')).toMatch(/"points": 2,\s*"pointsMax": 2/)

  const built = faultline('build', ...buildOptions)
  expect(built).toMatchObject({ status: 0, stdout: expect.stringContaining('REST APIs, 1 lesson: site') })
  expect(built.stderr).not.toContain('warning')
  expect(listFiles(at('site'))).toEqual(
    expect.arrayContaining([
      'index.html',
      'sandbox/pieces/site/common.bin.gz',
      'sandbox/worker.js',
      'editor/sources.zip.gz',
    ]),
  )

  expect(before).toContain('lessons/08-capstone/04-exam/lesson.md')
  expect(listFiles(installed)).toEqual(before)
}
