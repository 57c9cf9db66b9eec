import type { Token } from 'markdown-it'
import { toFileBytes, type FileContent, type Files } from '../../contract/files.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { toBase64 } from '../../lib/base64.ts'
import { percentDecode } from '../../lib/percent-decode.ts'
import type { ProseOptions } from './prose-options.ts'

const IMAGE = /\.(png|jpe?g|webp|gif|svg|avif)$/i

/** The images in a lesson's folder, by their paths. */
export const pickImages = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).filter(([path]) => IMAGE.test(path) && !/^(start|solution|mutants|checks)\//.test(path)),
  )

/** The path in the lesson's folder that an image of the text names. */
export const pathOfImage = (image: Token): string => percentDecode(String(image.attrGet('src'))).replace(/^\.\//, '')

/**
 * Sets the address of an image, which the build puts beside the page, and its size, so that the text does not move when
 * it loads. Returns what is wrong, or null.
 */
export function placeImage(
  image: Token,
  { id, images, embedsImages, extras }: Pick<ProseOptions, 'id' | 'images' | 'embedsImages' | 'extras'>,
): { message: string; help: string } | null {
  const written = pathOfImage(image)
  if (image.content.trim() === '')
    return {
      message: `the image ${written} has no alt text`,
      help: 'Describe the image between the brackets: ![Two services and a broker](images/map.png).',
    }
  const file = Object.hasOwn(images, written) ? images[written] : undefined
  if (file === undefined) {
    const names = Object.keys(images)
    const near = findClosestName(written, names)
    return {
      message: `there is no image ${written} in the lesson's folder`,
      help: /^https?:/.test(written)
        ? "Save it in the lesson's folder: lessons must work offline."
        : `${near === null ? '' : `Did you mean ${near}? `}${names.length === 0 ? 'Put a PNG, JPEG, WebP, GIF, AVIF or SVG there, such as images/map.png' : `There are: ${formatCodeList(names)}`}.`,
    }
  }
  try {
    const { width, height } = extras.sizeOfImage!(toFileBytes(file))
    for (const [name, value] of Object.entries({
      src: embedsImages ? dataUrlOf(written, file) : `lessons/${id}/${encodeURI(written)}`,
      width,
      height,
      loading: 'lazy',
    }))
      image.attrSet(name, String(value))
    return null
  } catch {
    return {
      message: `${written} is not in a supported image format`,
      help: 'Save it as PNG, JPEG, WebP, GIF, AVIF or SVG.',
    }
  }
}

/** Such an address has no origin, so an SVG's scripts cannot reach the page even if it is opened in a tab of its own. */
function dataUrlOf(path: string, file: FileContent): string {
  const type = IMAGE.exec(path)![1]!.toLowerCase().replace('jpg', 'jpeg').replace('svg', 'svg+xml')
  return `data:image/${type};base64,${typeof file === 'string' ? toBase64(toFileBytes(file)) : file.base64}`
}
