import { expect, it, onTestFinished, vi } from 'vitest'
import { readLab } from '../../../../src/lab/read-lab.ts'
import { withPackages as onNode } from '../../../../src/node/packages/provide-packages.ts'
import { preinstalledPackages } from '../../../../src/node/packages/preinstalled.ts'
import { withPackages } from '../../../../src/page/playground/packages/adapters/packages.ts'

vi.mock('virtual:packages', () => ({ default: [] }))
vi.mock('../../../../src/page/shared/page-version.ts', () => ({ isPageOutdated: async () => false }))

it('[P10] a lesson gets what an extra needs, as it does on Node', async () => {
  const files = {
    'compose.yaml': 'services: {id: {build: ./id, command: python main.py}}\n',
    'id/main.py': '',
    'id/requirements.txt': 'pyjwt[crypto]\n',
  }
  const packages = [...(await preinstalledPackages()).values()].map(({ name, version }) => ({ name, version }))
  const lab = readLab(files).lab!
  const expected = (await onNode(null, files, lab)).services[0]!.packages
  vi.stubGlobal('document', { baseURI: 'https://course.example/' })
  vi.stubGlobal('fetch', async () => Response.json({ packages }))
  onTestFinished(() => void vi.unstubAllGlobals())
  expect(expected).toEqual([expect.stringContaining('cryptography')])
  expect((await withPackages(files, lab, 'lesson')).services[0]!.packages).toEqual(expected)
})
