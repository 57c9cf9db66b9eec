import fs from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { replaceFolder, writeAtomic } from '../../src/node/system/files.ts'
import { tempFolder } from '../tools/temp.ts'

describe('while another program has a new file open', () => {
  afterEach(() => void vi.restoreAllMocks())

  function refuseRenames(platform: NodeJS.Platform, times: number) {
    vi.spyOn(process, 'platform', 'get').mockReturnValue(platform)
    vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out')
    const rename = vi.spyOn(fs, 'renameSync')
    for (let i = 0; i < times; i++)
      rename.mockImplementationOnce(() => {
        throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' })
      })
  }

  it('Windows moves it and its folder once it is closed', () => {
    const folder = tempFolder({ 'site/old': '' })
    refuseRenames('win32', 3)
    writeAtomic(path.join(folder, 'next/new'), 'text')
    refuseRenames('win32', 3)
    replaceFolder(path.join(folder, 'next'), path.join(folder, 'site'))
    expect(fs.readdirSync(path.join(folder, 'site'))).toEqual(['new'])
  })

  it.each([
    ['win32', 100],
    ['linux', 1],
  ] as const)('%s reports the error after %i refusals', (platform, times) => {
    const folder = tempFolder()
    refuseRenames(platform, times)
    expect(() => writeAtomic(path.join(folder, 'file'), '')).toThrow('operation not permitted')
  })
})
