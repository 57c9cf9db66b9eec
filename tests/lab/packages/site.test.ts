import { expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { withSitePackages, type Site } from '../../../src/lab/packages/site.ts'

const project = (requirements: string): Files => ({
  'compose.yaml':
    'services:\n  api: {build: ./api, command: python main.py}\n  other: {build: ./other, command: python main.py}\n  cache: {image: redis}\n',
  'api/requirements.txt': requirements,
  'api/main.py': '',
  'other/main.py': '',
})

it('[P10] [PG14] a page fetches what a lab asks for and the site has, and names the rest with its way out', async () => {
  const fetched: string[] = []
  const site: Site = {
    here: [{ name: 'fastapi', version: '0.168.0' }],
    packages: [
      { name: 'pika', version: '1.3.2', requires: ['deeper'], key: 'pika-1.3.2-abc' },
      { name: 'deeper', version: '2', requires: [], key: 'deeper-2-def' },
      { name: 'unused', version: '1', requires: [], key: 'unused-1' },
    ],
    get: async (key) => {
      fetched.push(key)
      return new Uint8Array([fetched.length])
    },
  }
  const lab = async (requirements: string) => {
    const files = project(requirements)
    return withSitePackages(files, readLab(files).lab!, site)
  }
  const has = await lab('fastapi\npika\n')
  expect(fetched).toEqual(['pika-1.3.2-abc', 'deeper-2-def'])
  expect(Object.keys(has.packages!)).toEqual(fetched)
  expect(has.services.map(({ packages }) => packages)).toEqual([fetched, undefined, undefined])
  expect(has.notes).toBeUndefined()
  const lacks = await lab('loguru\nfastapi==0.95\n')
  expect(lacks.packages).toBeUndefined()
  expect(lacks.notes).toEqual([
    'api/requirements.txt:1: loguru is not part of this course, whose checks run with a fixed set of packages. The playground can install it.',
    'api/requirements.txt: the sandbox has its packages in one version each. These run: fastapi 0.168.0 (==0.95).',
  ])
  expect(fetched).toHaveLength(2)
})
