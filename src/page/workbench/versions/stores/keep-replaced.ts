import type { ProjectFiles } from '../../../shared/stores/files.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'

/** [U124] Keeps files that are being discarded as a version, because an undo lasts only while the page is open. */
export function keepReplaced({ versions }: Pick<LessonStores, 'versions'>, files: ProjectFiles, at?: number): void {
  versions?.().then(
    (store) => store.getState().keepReplaced(files, at),
    () => {
      /* The page itself reports code that it cannot load. */
    },
  )
}
