import { deflateSync, strToU8 } from 'fflate'
import { lessonFolderSchema, type LessonFolder } from '../../contract/lesson-folder.ts'
import { MAX_UNPACKED_BYTES, LinkError, MAX_LINK_LENGTH, toBase64Url, unpack } from '../../contract/link-encoding.ts'

/** The path of a shared lesson in the page's address, after a #. */
export const SHARED_PATH = '/shared/'
const VERSION = 1

/** [AU11] Returns the path of a link that holds the folder as JSON, deflated, in base64url; null if it does not fit. */
export function writeLessonLink(folder: LessonFolder): string | null {
  const data = strToU8(JSON.stringify(folder))
  if (data.length > MAX_UNPACKED_BYTES) return null
  const path = `${SHARED_PATH}${VERSION}.${toBase64Url(deflateSync(data, { level: 9 }))}`
  return path.length <= MAX_LINK_LENGTH ? path : null
}

const AGAIN = 'It was probably cut short. Copy the whole link, or ask for it again.'

/** Reads the part of a link after /shared/. Throws a LinkError. */
export function readLessonLink(text: string): LessonFolder {
  const [, version, packed = ''] = /^(\d{1,6})\.([\w-]*)$/.exec(text) ?? []
  if (Number(version) > VERSION)
    throw new LinkError(
      'This link is from a newer version of Faultline.',
      'Reload the page, or open it on a newer site.',
    )
  if (Number(version) !== VERSION || text.length > MAX_LINK_LENGTH)
    throw new LinkError('This link cannot be read: it is not in the expected format.', AGAIN)
  const json = unpack(packed)
  try {
    return lessonFolderSchema.parse(JSON.parse(json))
  } catch {
    throw new LinkError('This link cannot be read: it does not contain a complete lesson.', AGAIN)
  }
}
