import fs from 'node:fs'
import path from 'node:path'
import { listFiles } from '../../node/system/files.ts'
import type { Progress } from '../../node/system/step-progress.ts'
import { addVariants, type Encoding } from './compress.ts'
import { packEditor } from './pack-editor.ts'
import { packImage } from './pack-image.ts'
import type { Packing } from './packing.ts'

interface Finish extends Packing {
  /** The folders that set-up has made. */
  image: string
  editor: string
  /** The compressed variants of the page's scripts, for hosts that choose among them. */
  variants: readonly Encoding[]
}

/** The largest file that every static host accepts (the limit of Cloudflare Pages). */
const MAX_HOSTED_FILE_BYTES = 25 * 1024 * 1024

/** [K21] Files that switch off a host's defaults. */
const FOR_HOSTS = {
  // Without it, GitHub Pages runs Jekyll, which drops every name that begins with an underscore.
  '.nojekyll': '',
  // Without it, Cloudflare Pages sends index.html, with status 200, in place of a missing file.
  '404.html': `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Page not found</title>
<h1>Page not found</h1>
<p>There is nothing at this address. Check it against the link to your course.</p>
</html>
`,
}

/** Completes the page in `folder` with the sandbox, the editor's large files and the files that hosts need. */
export async function finishSite(folder: string, finish: Finish, progress?: Progress): Promise<void> {
  progress?.note(finish.target === 'local' ? 'compressing' : 'compressing; the first time takes minutes')
  await addVariants(folder, finish.variants)
  await Promise.all([
    packImage(finish.image, path.join(folder, 'sandbox'), finish),
    packEditor(finish.editor, path.join(folder, 'editor'), finish),
  ])
  if (finish.target !== 'platform')
    for (const [name, content] of Object.entries(FOR_HOSTS)) fs.writeFileSync(path.join(folder, name), content)
  refuseLargeFiles(folder)
}

export const sizeOfFolder = (folder: string): number =>
  listFiles(folder).reduce((sum, name) => sum + fs.statSync(path.join(folder, name)).size, 0)

/** Makes the build fail if a file is too large for a host, before the host itself refuses it. */
export function refuseLargeFiles(folder: string): void {
  const large = listFiles(folder).filter((name) => fs.statSync(path.join(folder, name)).size > MAX_HOSTED_FILE_BYTES)
  if (large.length > 0)
    throw new Error(`${large.join(', ')}: larger than 25 MiB, the file size limit of Cloudflare Pages`)
}
