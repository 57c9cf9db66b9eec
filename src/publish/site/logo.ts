import fs from 'node:fs'
import path from 'node:path'
import { imageSize } from 'image-size'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Course } from '../../course/lesson/course.ts'
import { isFile } from '../../course/lesson/lesson-folders.ts'
import { sha256 } from '../../node/system/files.ts'

/** An icon as a web app's manifest describes it. */
export interface Icon {
  src: string
  type: string
  sizes: string
}

const TYPES: Record<string, string> = { svg: 'image/svg+xml', png: 'image/png', webp: 'image/webp' }
/** Browsers install no app with a smaller icon. */
const MIN_PIXELS = 192
const MAX_BYTES = 500_000

/** [D74] Reads the logo that course.yaml names. Returns null if it names none, or after adding a problem. */
export function readLogo(
  { folder, settings: { logo }, lineOf }: Course,
  problems: SourceProblem[],
): { icon: Icon; bytes: Uint8Array } | null {
  if (logo === undefined) return null
  const refuse = (message: string, help: string): null => {
    problems.push({ file: 'course.yaml', line: lineOf('logo'), key: 'logo', message, help })
    return null
  }
  const file = path.join(folder, logo)
  if (!isFile(file)) return refuse(`there is no ${logo}`, 'Put the image beside course.yaml.')
  const bytes = fs.readFileSync(file)
  const { type = '', width = 0, height = 0 } = measure(bytes)
  if (TYPES[type] === undefined)
    return refuse(`${logo} is not an image that can be used`, 'Save it as SVG, PNG or WebP.')
  if (width !== height)
    return refuse(
      `${logo} is ${width} by ${height}`,
      'Make it square, because it is also the icon of the tab and the app.',
    )
  if (type !== 'svg' && width < MIN_PIXELS)
    return refuse(
      `${logo} is only ${width} pixels wide`,
      `An app's icon needs ${MIN_PIXELS}. Use a larger image, or an SVG.`,
    )
  if (bytes.length > MAX_BYTES)
    return refuse(`${logo} is larger than ${MAX_BYTES / 1000} kB`, 'Every page loads it, so scale it down.')
  const src = `assets/logo-${sha256(bytes).slice(0, 12)}.${type}`
  return { icon: { src, type: TYPES[type], sizes: type === 'svg' ? 'any' : `${width}x${height}` }, bytes }
}

function measure(bytes: Uint8Array): { type?: string; width?: number; height?: number } {
  try {
    return imageSize(bytes)
  } catch {
    return {}
  }
}
