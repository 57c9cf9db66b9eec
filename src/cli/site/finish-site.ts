import fs from 'node:fs'
import path from 'node:path'
import { listFiles } from '../system/files.ts'
import type { Progress } from '../system/step-progress.ts'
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
const LARGEST = 25 * 1024 * 1024

/** Completes the page in `folder` with the sandbox and the editor's large files. */
export async function finishSite(folder: string, finish: Finish, progress?: Progress): Promise<void> {
  progress?.note(finish.target === 'local' ? 'compressing' : 'compressing; the first time takes minutes')
  await addVariants(folder, finish.variants)
  await Promise.all([
    packImage(finish.image, path.join(folder, 'sandbox'), finish),
    packEditor(finish.editor, path.join(folder, 'editor'), finish),
  ])
  refuseLargeFiles(folder)
}

export const sizeOfFolder = (folder: string): number =>
  listFiles(folder).reduce((sum, name) => sum + fs.statSync(path.join(folder, name)).size, 0)

/** Makes the build fail if a file is too large for a host, before the host itself refuses it. */
function refuseLargeFiles(folder: string): void {
  const large = listFiles(folder).filter((name) => fs.statSync(path.join(folder, name)).size > LARGEST)
  if (large.length > 0)
    throw new Error(`${large.join(', ')}: larger than 25 MiB, the most that Cloudflare Pages takes of a file`)
}
