import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { EditorManifest } from '../../src/lib/site-file.ts'
import { EDITOR } from '../../src/node/system/paths.ts'
import { neededFiles } from '../../src/page/device/offline/stores/needed-files.ts'

it('[K25] on the site of `npm start`, a download has every program and archive of the editor', () => {
  const editor = JSON.parse(fs.readFileSync(path.join(EDITOR, 'manifest.json'), 'utf8')) as EditorManifest
  const site = { manifests: { sandbox: { files: [] }, editor }, needs: { unneeded: {}, packages: [] } }
  const downloaded = neededFiles(site, ['any']).map(({ address }) => address.split('?')[0])
  const loaded = fs.readdirSync(EDITOR).filter((name) => /\.(js|wasm|zip)$/.test(name))
  expect(downloaded).toEqual(expect.arrayContaining(loaded.map((name) => `editor/${name}`)))
})
