import { writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { indexSetting, localIndexSetting } from '../../src/node/packages/index-setting.ts'
import { tempFolder } from '../tools/temp.ts'

const others = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(PIP|FAULTLINE)_/.test(name)))
/** pip reads no configuration file at all if it is given the null device as one. */
const localWith = async (env: NodeJS.ProcessEnv): Promise<unknown> =>
  JSON.parse(await localIndexSetting({ ...others, PIP_CONFIG_FILE: os.devNull, ...env })).url

describe("[PG17] a site's package index", () => {
  it("is the public one, whatever pip's is", async () => {
    const setting = indexSetting({ PIP_INDEX_URL: 'https://a-school.example/secret/simple' })
    expect(setting.url).toBe(await localWith({}))
    expect(setting.note).not.toContain('secret')
  })

  it('can be chosen by the deployer, and has no credentials', () => {
    const chosen = (value: string) => indexSetting({ FAULTLINE_PACKAGE_INDEX: value })
    const setting = chosen('https://learner:secret@own.example/simple?key=secret')
    expect(setting.url).toBe('https://own.example/simple/')
    expect(setting.note).toContain('credentials were left out')
    expect(setting.note).not.toMatch(/learner|secret/)
    expect(chosen('off').url).toBeNull()
    expect(() => chosen('own.example')).toThrow('must be the http or https address')
  })
})

describe('[PG17] the package index of a page on this machine', () => {
  it('follows PIP_INDEX_URL, without credentials', async () => {
    const url = await localWith({ PIP_INDEX_URL: 'https://learner:secret@a-school.example/py/simple?key=secret' })
    expect(url).toBe('https://a-school.example/py/simple/')
  })

  it("follows pip's configuration file", async () => {
    const file = path.join(tempFolder(), 'pip.conf')
    writeFileSync(file, '[download]\nindex-url = http://mirror.example:8080/simple\n')
    expect(await localWith({ PIP_CONFIG_FILE: file })).toBe('http://mirror.example:8080/simple/')
  })

  it.each([{ PIP_NO_INDEX: '1' }, { PIP_INDEX_URL: 'file:///wheels' }, { FAULTLINE_PACKAGE_INDEX: 'off' }])(
    'is none with %j',
    async (env) => expect(await localWith(env)).toBeNull(),
  )
})
