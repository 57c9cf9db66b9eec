import type { ComponentType } from 'react'
import { createAuthoring, type Upload } from '../stores/authoring.ts'
import { Pages } from '../Pages.tsx'
import type { AppStores } from '../../shell/stores/stores.ts'
import type { StorePorts } from '../../shared/stores/ports.ts'
import { listFolder } from '../../playground/import/adapters/folder.ts'
import { filterProjectFiles } from '../../playground/import/adapters/skip-files.ts'
import { listZip } from '../../playground/import/adapters/zip.ts'

async function listUpload(picked: readonly File[]): Promise<Upload> {
  const isZip = picked.length === 1 && !picked[0]!.webkitRelativePath
  const listing = isZip ? await listZip(picked[0]!, navigator.language) : listFolder(picked)
  const { entries, left, refused } = filterProjectFiles(listing)
  return { name: listing.name, origin: listing.origin, entries, left: [...left, ...refused] }
}

/** Returns the pages that write lessons and open other people's. */
export function authoringPages(app: AppStores, ports: StorePorts): { default: ComponentType } {
  const authoring = createAuthoring(app, ports, listUpload)
  return { default: () => <Pages authoring={authoring} /> }
}
