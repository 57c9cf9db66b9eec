import { afterEach, beforeEach, vi } from 'vitest'
import { formatFolderProblem } from '../../../src/node/errors.ts'
import { UsageError } from '../../../src/contract/usage-error.ts'
import { makeProgram } from '../../../src/cli/program/index.ts'
import { getErrorMessage } from '../../../src/lib/error-message.ts'
import { PASSPHRASE, school, type School } from './school.ts'

/** Gives each test a school of its own as the working directory. */
export function useSchool(files?: Record<string, string>): School {
  const current = {} as School
  const before = process.cwd()
  beforeEach(() => {
    Object.assign(current, school(files))
    process.chdir(current.dir)
    vi.stubEnv('FAULTLINE_PASSPHRASE', PASSPHRASE)
  })
  afterEach(() => {
    process.chdir(before)
    vi.unstubAllEnvs()
    current.remove()
  })
  return current
}

/** Runs a command in this process, which is much quicker than starting one. `said` is stdout and stderr together. */
export async function run(...args: string[]): Promise<{ code: number; said: string }> {
  const ended = { code: -1, said: '' }
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((text) => Boolean((ended.said += String(text)))),
  )
  try {
    await makeProgram((code) => {
      ended.code = code
    }).parseAsync(args, { from: 'user' })
    return ended
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return {
      code: 2,
      said: [getErrorMessage(error), ...error.problems.map((problem) => formatFolderProblem(problem))].join('\n'),
    }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

export const certify = (...more: string[]): ReturnType<typeof run> =>
  run('certify', 'results', '--issuer', 'school', '--out', 'out', ...more)

export const verify = (badge: string, ...more: string[]): ReturnType<typeof run> =>
  run('verify', badge, '--issuer', 'school/public/issuer.json', ...more)

export const revoke = (what: string): ReturnType<typeof run> =>
  run('issuer', 'revoke', 'school', what, '--reason', 'Copied')
