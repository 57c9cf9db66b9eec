import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newIssuer } from '../../src/cli/commands/issuer.ts'
import { lockDataFolder } from '../../src/school/ops/data-folder.ts'
import { capturePrinting, grade, upload } from '../grading/stated-points.ts'
import { tempFolder } from '../tools/temp.ts'

/** Returns the files that `git add --all` would add, if the folder were a repository. */
function listCommitted(cwd: string): string[] {
  const git = (...args: string[]): string => execFileSync('git', args, { cwd, encoding: 'utf8' })
  git('init', '--quiet')
  return git('ls-files', '--others', '--exclude-standard').split('\n').filter(Boolean)
}

it('[CM5] a new school’s data stays out of Git, and a folder that the user has made stays as it is', () => {
  const dir = tempFolder({ 'mine/course.yaml': '' })
  for (const data of ['new/school', 'mine']) lockDataFolder(path.join(dir, data), '')()
  expect(listCommitted(dir)).toEqual(['mine/course.yaml', 'mine/lock'])
})

it('[CM5] an issuer’s keys and register stay out of Git, but what it publishes does not', async () => {
  const dir = tempFolder({})
  vi.stubEnv('FAULTLINE_PASSPHRASE', 'a throwaway passphrase')
  onTestFinished(() => void vi.unstubAllEnvs())
  capturePrinting()
  await newIssuer(path.join(dir, 'issuers/school'), { name: 'A school', url: 'https://school.example/badges' })
  expect(fs.existsSync(path.join(dir, 'issuers/school/private/1.jwe'))).toBe(true)
  const committed = listCommitted(dir)
  expect(committed).toContain('issuers/school/public/issuer.json')
  expect(committed.filter((name) => name.includes('private'))).toEqual([])
})

it('[CM5] the results of a class stay out of Git', async () => {
  const { out } = await grade('', upload('Ann', '01-hello', 4))
  const results = `${path.basename(out)}/`
  expect(listCommitted(path.dirname(out)).filter((name) => name.startsWith(results))).toEqual([])
})
