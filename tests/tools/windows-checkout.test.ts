import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { commitPackage } from '../../tools/package/branch.ts'
import { tempFolder } from './temp.ts'

/** Git for Windows converts line endings by default. */
const SETTINGS = '[core]\nautocrlf = true\n[user]\nname = Ada\nemail = ada@example.com\n'

const git = (cwd: string, ...args: string[]): unknown => execFileSync('git', args, { cwd, stdio: 'pipe' })

function repositoryOnWindows(files: Record<string, string>): string {
  vi.stubEnv('GIT_CONFIG_GLOBAL', path.join(tempFolder({ config: SETTINGS }), 'config'))
  onTestFinished(() => void vi.unstubAllEnvs())
  const repository = tempFolder(files)
  git(repository, 'init', '--initial-branch=main')
  git(repository, 'add', '--all')
  git(repository, 'commit', '--message=first')
  return repository
}

function checkedOut(repository: string, branch: string): Record<string, string> {
  const clone = tempFolder()
  git(clone, 'clone', '--branch', branch, repository, '.')
  const names = listFiles(clone, (name) => name === '.git')
  return Object.fromEntries(names.map((name) => [name, fs.readFileSync(path.join(clone, name), 'utf8')]))
}

const own = (...names: string[]): Record<string, string> =>
  Object.fromEntries(names.map((name) => [name, fs.readFileSync(path.join(ROOT, name), 'utf8')]))

it('a checkout on Windows has the same bytes as any other', () => {
  const files = {
    ...own('.gitattributes', 'tests/surface/released/.gitattributes'),
    'python/requirements.lock': 'one\ntwo\n',
    '.ci/run': 'one\ntwo\n',
    'lessons/model.onnx': 'looks like\r\ntext\n',
    'tests/surface/released/grades.csv': 'as it was\r\nstored\r\n',
  }
  expect(checkedOut(repositoryOnWindows(files), 'main')).toEqual(files)
})

it('a file that an editor has saved with CRLF is committed with LF', () => {
  const repository = repositoryOnWindows({ ...own('.gitattributes'), 'main.py': 'one\r\ntwo\r\n' })
  expect(checkedOut(repository, 'main')['main.py']).toBe('one\ntwo\n')
})

it("[G11] a checkout of the package's branch on Windows has the package's bytes", () => {
  const repository = repositoryOnWindows({ 'README.md': '' })
  const files = { 'lessons/lesson.md': 'one\ntwo\n', 'NOTICES.txt': 'one\r\ntwo\r\n' }
  commitPackage(tempFolder(files), { repository, branch: 'package', message: 'faultline' })
  expect(checkedOut(repository, 'package')).toMatchObject(files)
})
