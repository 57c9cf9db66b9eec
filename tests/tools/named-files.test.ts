import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { formatLock } from '../../src/node/packages/lock-file.ts'
import { findPip, runWithPip } from '../../src/node/packages/pip.ts'
import { listFiles, sha256 } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { tempFolder } from './temp.ts'

it("fetches a locked file from pip's index, and leaves one that is missing or differs to pip", async () => {
  const links = ['good-1.whl.asc', 'good-1.whl', 'changed-1.whl']
    .map((file) => `<a href="../../files/${file}#sha256=0">${file}</a>`)
    .join('\n')
  const root = tempFolder({
    'simple/good/index.html': links,
    'simple/changed/index.html': links,
    'files/good-1.whl': 'wheel',
    'files/changed-1.whl': 'another wheel',
    lock: formatLock(
      ['missing', 'changed', 'good'].map((name) => ({
        name,
        version: '1',
        file: `${name}-1.whl`,
        sha256: sha256('wheel'),
      })),
    ),
  })
  const index = await serve({ root, port: 0 })
  onTestFinished(() => index.close())
  const pip = await findPip()
  const env = { ...pip.env, PIP_INDEX_URL: `${index.url}simple`, PIP_NO_INDEX: '0', NO_PROXY: 'localhost' }
  const folder = tempFolder()
  const script = path.join(ROOT, 'tools/sandbox/named_files.py')
  const ended = await runWithPip({ ...pip, env }, script, [folder, path.join(root, 'lock')])
  expect([ended, listFiles(folder)]).toEqual([{ code: 0, output: '' }, ['good-1.whl']])
})
