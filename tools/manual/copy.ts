import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { manualFiles, relinked } from './pages.ts'

/** Adds the manual to a package's folder. Call it last: only links to files that the package has are kept. */
export function copyManual(folder: string): void {
  const { pages, images } = manualFiles()
  const placeOf = (file: string): string => {
    // A package has a README of its own.
    if (file === 'README.md') return 'docs/OVERVIEW.md'
    return images.includes(file) ? `docs/images/${path.basename(file)}` : file
  }
  for (const image of images) fs.cpSync(path.join(ROOT, image), path.join(folder, placeOf(image)))
  for (const page of pages) fs.mkdirSync(path.join(folder, path.dirname(placeOf(page))), { recursive: true })
  for (const page of pages) {
    const text = relinked(page, ({ file, anchor }) => {
      if (!pages.includes(file) && !fs.existsSync(path.join(folder, placeOf(file)))) return null
      return path.posix.relative(path.posix.dirname(placeOf(page)), placeOf(file)) + (anchor && `#${anchor}`)
    })
    fs.writeFileSync(path.join(folder, placeOf(page)), text)
  }
}
