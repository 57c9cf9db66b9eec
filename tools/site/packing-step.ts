import fs from 'node:fs'
import path from 'node:path'
import { listOwnFiles, readContents, writeOwnFiles } from '../../src/node/output/own-files.ts'
import { hashFolder, megabytes, sha256File } from '../../src/node/system/files.ts'
import { CACHE, DIST, EDITOR, IMAGE, ROOT } from '../../src/node/system/paths.ts'
import { SITE } from '../../src/publish/site/site-folder.ts'
import { encodeXz, quickXz } from '../../src/publish/site/xz.ts'
import { HOST } from '../host/step.ts'
import { stateOf, type Step } from '../steps.ts'

const PACKINGS = {
  local: { variants: ['gz'], xzOf: quickXz },
  host: { variants: ['gz', 'br'], xzOf: encodeXz },
} as const

/** Completes dist/ with the sandbox, the editor's files and the host. For hosts, it is as small as it can be. */
export const packingStep = (target: 'local' | 'host'): Step => ({
  name: 'Packing',
  inputs: [
    target,
    ...['index.html', 'isolated.html'].map((name) => sha256File(path.join(DIST, name))),
    stateOf(EDITOR, 'pyright.js'),
    ...[IMAGE, EDITOR].map((folder) => sha256File(path.join(folder, 'manifest.json'))),
    sha256File(path.join(HOST, 'files.json')),
    hashFolder(path.join(ROOT, 'src/publish/site')),
    sha256File(import.meta.filename),
  ],
  outputs: ['sandbox/manifest.json', 'editor/manifest.json', 'host/files.json'].map((name) => path.join(DIST, name)),
  async run(progress) {
    // Imported here because they are slow to load, and most builds have nothing to do.
    const { finishSite, sizeOfFolder } = await import('../../src/publish/site/finish-site.ts')
    const { isPackedOfEditor } = await import('../../src/publish/site/pack-editor.ts')
    const next = path.join(CACHE, 'packed-dist')
    fs.rmSync(next, { recursive: true, force: true })
    for (const name of listOwnFiles(DIST, SITE).filter((one) => !/^(host|editor)\//.test(one)))
      fs.cpSync(path.join(DIST, name), path.join(next, name))
    fs.cpSync(HOST, path.join(next, 'host'), { recursive: true })
    fs.cpSync(EDITOR, path.join(next, 'editor'), { recursive: true, filter: (file) => !isPackedOfEditor(file) })
    await finishSite(next, { image: IMAGE, editor: EDITOR, target, ...PACKINGS[target] }, progress)
    writeOwnFiles(DIST, SITE, readContents(next))
    progress.note(`${megabytes(sizeOfFolder(next))} in dist`)
    fs.rmSync(next, { recursive: true })
  },
})
