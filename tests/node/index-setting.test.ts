import { writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { indexSetting } from '../../src/node/packages/index-setting.ts'
import { tempFolder } from '../tools/temp.ts'

const others = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(PIP|FAULTLINE)_/.test(name)))
/** pip reads no configuration file at all if it is given the null device as one. */
const settingWith = (env: NodeJS.ProcessEnv) => indexSetting({ ...others, PIP_CONFIG_FILE: os.devNull, ...env })

describe("[PG17] a site's package index", () => {
  it("is pip's own by default", async () => {
    expect((await settingWith({})).url).toMatch(/^https:\/\/[^/]+\/simple\/$/)
  })

  it('follows PIP_INDEX_URL, without credentials', async () => {
    const setting = await settingWith({ PIP_INDEX_URL: 'https://learner:secret@a-school.example/py/simple?key=secret' })
    expect(setting.url).toBe('https://a-school.example/py/simple/')
    expect(setting.note).toContain('credentials were left out')
    expect(setting.note).not.toMatch(/learner|secret/)
  })

  it("follows pip's configuration file", async () => {
    const file = path.join(tempFolder(), 'pip.conf')
    writeFileSync(file, '[download]\nindex-url = http://mirror.example:8080/simple\n')
    expect((await settingWith({ PIP_CONFIG_FILE: file })).url).toBe('http://mirror.example:8080/simple/')
  })

  it.each([{ PIP_NO_INDEX: '1' }, { PIP_INDEX_URL: 'file:///wheels' }, { FAULTLINE_PACKAGE_INDEX: 'off' }])(
    'is none with %j',
    async (env) => expect((await settingWith(env)).url).toBeNull(),
  )

  it('can be chosen by the deployer', async () => {
    const chosen = (value: string) => settingWith({ FAULTLINE_PACKAGE_INDEX: value })
    expect((await chosen('https://token@own.example/simple/')).url).toBe('https://own.example/simple/')
    await expect(chosen('own.example')).rejects.toThrow('must be the http or https address')
  })
})
