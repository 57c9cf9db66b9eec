import type { ProjectFiles } from '../../../shared/stores/files.ts'
import type { VersionedStores } from './versions.ts'

/** [U124] Keeps files that are being discarded as a version, because an undo lasts only while the page is open. */
export function keepReplaced({ versions }: Pick<VersionedStores, 'versions'>, files: ProjectFiles, at?: number): void {
  versions?.().then(
    (store) => store.getState().keepReplaced(files, at),
    () => {
      /* The page itself reports code that it cannot load. */
    },
  )
}
