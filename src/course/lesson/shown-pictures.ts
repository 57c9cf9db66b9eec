import footnotes from 'markdown-it-footnote'
import { getFileText, type Files } from '../../contract/files.ts'
import { LESSON_LIMITS } from '../../contract/lesson-folder.ts'
import { fillDrawnValues } from '../../contract/lesson-variants.ts'
import { listVariantValues, readDraw } from './draw-variants.ts'
import { readFrontmatter } from './frontmatter.ts'
import { pathOfImage, pickImages } from './images.ts'
import { TextTooLarge, useLimits, walkTokens } from './markdown-limits.ts'
import { createMarkdown } from './markdown.ts'

/** [AU11] The paths of the pictures that the text shows in any variant. A text beyond the limits shows none. */
export function listShownPictures(files: Files): Set<string> {
  const source = getFileText(files, 'lesson.md') ?? ''
  if (source.length > LESSON_LIMITS.text) return new Set()
  const md = createMarkdown({ footnotes }).use(useLimits)
  const pictures = pickImages(files)
  try {
    const paths = listVariantValues(readDraw(files) ?? {}).flatMap((values) => {
      const { body } = readFrontmatter(fillDrawnValues(source, values), 'lesson.md', [])
      return [...walkTokens(md.parse(body, {}))].flatMap(({ token }) =>
        token.type === 'image' ? pathOfImage(token) : [],
      )
    })
    return new Set(paths.filter((path) => Object.hasOwn(pictures, path)))
  } catch (error) {
    if (error instanceof TextTooLarge) return new Set()
    throw error
  }
}
