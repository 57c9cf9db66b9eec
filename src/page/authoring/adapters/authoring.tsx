import type { ComponentType } from 'react'
import { createAuthoring, type Upload } from '../stores/authoring.ts'
import { Pages } from '../Pages.tsx'
import { listFolder } from '../../playground/import/adapters/folder.ts'
import { filterProjectFiles } from '../../playground/import/adapters/skip-files.ts'
import { listZip } from '../../playground/import/adapters/zip.ts'
import type { PlaygroundPorts, PlaygroundApp } from '../../playground/stores/ports.ts'

async function listUpload(picked: readonly File[]): Promise<Upload> {
  const isZip = picked.length === 1 && !picked[0]!.webkitRelativePath
  const listing = isZip ? await listZip(picked[0]!, navigator.language) : listFolder(picked)
  const { entries, left, refused } = filterProjectFiles(listing)
  return { name: listing.name, origin: listing.origin, entries, left: [...left, ...refused] }
}

/** Returns the pages that write lessons and open other people's. */
export function authoringPages(app: PlaygroundApp, ports: PlaygroundPorts): { default: ComponentType } {
  const { served } = ports.folders
  const authoring = createAuthoring(app, ports, listUpload)
  if (served)
    authoring.connect = async () => (await import('./served-lesson.ts')).connectToLesson(await served(), ports)
  return { default: () => <Pages authoring={authoring} /> }
}
