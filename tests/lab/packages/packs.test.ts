import { describe, expect, it } from 'vitest'
import type { Lab } from '../../../src/contract/lab.ts'
import type { PackUse } from '../../../src/contract/packs.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { withSitePackages, type SitePackage } from '../../../src/lab/packages/site.ts'
import { readArchiveMetadata } from '../../../src/lab/packages/wheel.ts'

const OFFERED: SitePackage[] = [
  { name: 'vectors', version: '1.9', requires: ['numpy>=2'], key: 'vectors' },
  { name: 'tomli-w', version: '1.2', requires: [], key: 'tomli-w' },
]
const NUMPY = 'numpy-2.6.0rc1.metadata'

function labOf(requirements: string, use: PackUse): Promise<Lab> {
  const files = {
    'compose.yaml':
      'services:\n  api: {build: ./api, command: python main.py}\n  other: {build: ./other, command: python main.py}\n',
    'api/requirements.txt': requirements,
    'api/main.py': '',
    'other/main.py': '',
  }
  const site = { here: [], packages: OFFERED, get: async () => new Uint8Array() }
  return withSitePackages(files, readLab(files).lab!, site, use)
}

describe.each(['lesson', 'project'] as const)('[P13] the packs of a %s', (use) => {
  it.each([
    ['numpy', [NUMPY]],
    ['vectors', ['vectors', NUMPY]],
    ['msgspec[toml]', ['tomli-w', 'msgspec-0.23.0.metadata']],
    ['tomli-w', ['tomli-w']],
  ])('count as installed in the service that asks for %s, and in no other', async (requirements, expected) => {
    const { services, notes } = await labOf(requirements, use)
    expect([services.map(({ packages }) => packages), notes]).toEqual([[expected, undefined], undefined])
  })

  it('run in their own version, and a note says so', async () => {
    const { packages, notes } = await labOf('numpy==1.26.4', use)
    expect(readArchiveMetadata(packages![NUMPY]!)).toMatchObject({ name: 'numpy', version: '2.6.0rc1' })
    expect(notes).toEqual([expect.stringMatching(/^api\/requirements\.txt.*numpy.*2\.6\.0rc1/)])
  })
})
