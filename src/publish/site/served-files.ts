import { gzipSync } from 'node:zlib'
import { earlierEditionsText, SERVED_EDITIONS } from '../../contract/earlier-editions.ts'
import type { Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'

/** The files that a site serves under lessons/ID/. */
export const servedFiles = ({ images, earlier }: LoadedLesson): Files => ({
  ...images,
  ...(earlier && { [SERVED_EDITIONS]: { base64: gzipSync(earlierEditionsText(earlier)).toString('base64') } }),
})
