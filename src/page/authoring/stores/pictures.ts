import { withBlock } from '../../../authoring/editing/edit-text.ts'
import { toFileContent, getFileText } from '../../../contract/files.ts'
import { LESSON_LIMITS } from '../../../contract/lesson-folder.ts'
import { slug } from '../../../course/lesson/slug.ts'
import type { OpenDraft } from './open-draft.ts'

const ENDINGS: Record<string, string> = {
  'image/png': 'png',
  'image/jpeg': 'jpg',
  'image/webp': 'webp',
  'image/gif': 'gif',
  'image/avif': 'avif',
  'image/svg+xml': 'svg',
}

export const PICTURE_TYPES = Object.keys(ENDINGS)

/** Twice the widest column of text, for sharp screens. */
const MAX_PICTURE_WIDTH = 1400

/** A screenshot of a whole screen is often too large, and nobody needs all its pixels in a column of text. */
async function shrunk(picture: Blob): Promise<Blob> {
  const bitmap = await createImageBitmap(picture)
  const scale = Math.min(1, MAX_PICTURE_WIDTH / bitmap.width)
  const canvas = new OffscreenCanvas(Math.round(bitmap.width * scale), Math.round(bitmap.height * scale))
  canvas.getContext('2d')!.drawImage(bitmap, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob({ type: 'image/webp', quality: 0.9 })
}

/** [AU7] Puts a picture into images/, and into the text below the cursor. Resolves to a message for the author. */
export async function addPicture(draft: OpenDraft, file: File): Promise<string> {
  if (!PICTURE_TYPES.includes(file.type)) return `${file.name} was not added: use PNG, JPEG, WebP, GIF, AVIF or SVG.`
  const picture = file.size > LESSON_LIMITS.picture ? await shrunk(file).catch(() => file) : file
  if (picture.size > LESSON_LIMITS.picture)
    return `${file.name} was not added: a picture can be at most ${LESSON_LIMITS.picture / 1e6} MB. Crop it, or save it as WebP.`
  const content = toFileContent(new Uint8Array(await picture.arrayBuffer()))
  const { files } = draft.files.getState()
  const [name, ending] = [slug(file.name.replace(/\.\w+$/, '')) || 'picture', ENDINGS[picture.type]]
  let path = `images/${name}.${ending}`
  for (let number = 2; path in files; number++) path = `images/${name}-${number}.${ending}`
  const { source, line } = withBlock(
    getFileText(files, 'lesson.md') ?? '',
    `![](${path})`,
    draft.state.getState().cursor,
  )
  if (!draft.write({ [path]: content, 'lesson.md': source })) return 'Another tab is editing this draft.'
  const at = source.split('\n')[line - 1]!.indexOf(`](${path})`)
  draft.ui.getState().revealCode('lesson.md', line, [at, at])
  return `${picture === file ? 'Added' : 'Added a smaller copy as'} ${path}. Now type its alt text, for readers who cannot see it.`
}
