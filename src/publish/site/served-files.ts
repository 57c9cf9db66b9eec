import { gzipSync } from 'node:zlib'
import type { Edition } from '../../contract/edition.ts'
import { packServedEditions, SERVED_EDITIONS } from '../../contract/served-editions.ts'
import type { Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { worldScript } from './world-script.ts'

/** The files that a site serves under lessons/ID/. */
export function servedFiles({ images, earlier = [] }: LoadedLesson): Files {
  if (earlier.length === 0) return { ...images }
  const editions = gzipSync(JSON.stringify(packServedEditions(earlier.flatMap(toServedEdition))))
  return { ...images, [SERVED_EDITIONS]: { base64: editions.toString('base64') } }
}

/** [D14] An edition as a page gets it; none if no page can run its world.ts, and so none ever did. */
export function toServedEdition(edition: Edition): Edition[] {
  try {
    return [{ ...edition, world: edition.world && worldScript(edition.world, 'world.ts') }]
  } catch (error) {
    if (error instanceof UsageError) return []
    throw error
  }
}
