import { expect, it } from 'vitest'
import { openBench } from '../../../src/page/practice/trial/stores/bench.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

it('[RV2] offers a status only for services that speak HTTP', async () => {
  const files = {
    'compose.yaml': 'services:\n  api: {build: ., command: python main.py}\n  cache: {image: redis}\n',
    'main.py': '',
  }
  const { moves } = await openBench({ lesson, files, lab: readLab(files).lab! }, fakeBrowser().tab().ports)
  const names = moves.map(({ name }) => name)
  expect(names).toEqual(expect.arrayContaining(['api returns 503', 'cache refuses connections']))
  expect(names).not.toContain('cache returns 503')
})
