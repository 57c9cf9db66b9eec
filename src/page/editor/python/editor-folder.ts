import { isManifestOutdated, tabManifest } from '../../../lib/site-download.ts'
import type { EditorManifest } from '../../../lib/site-file.ts'
import { reportUpdate } from '../../../lib/site-update.ts'
import { isPageOutdated } from '../../shared/page-version.ts'
import type { EditorFolder } from './editor-files.ts'

/**
 * [K20] Returns the folder made by the set-up step "Python for the editor", for a worker that is about to start.
 * Rejects if the site was updated: the worker imports scripts that have no hash, and would get the new ones.
 */
export async function editorFolder(): Promise<EditorFolder> {
  const at = new URL('editor/', document.baseURI).href
  const outdated = Promise.all([isManifestOutdated(at), isPageOutdated()])
  const { files } = await tabManifest<EditorManifest>(at)
  if ((await outdated).includes(true)) throw reportUpdate()
  return { at, files }
}
