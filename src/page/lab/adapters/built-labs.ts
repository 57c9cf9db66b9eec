import type { Files } from '../../../contract/files.ts'
import type { Lab } from '../../../contract/lab.ts'

const known: { files: Files; lab: Lab }[] = []

/** Keeps the lab that the build has read from a lesson's files. */
export function cacheBuiltLab(files: Files, lab: Lab): void {
  if (!known.some((one) => one.files === files)) known.push({ files, lab })
}

/**
 * Returns the lab that the build has read for these files, if they are a lesson's own. So the page loads its reader of
 * Compose files only once somebody has edited one.
 */
export function findBuiltLab(files: Files): Lab | undefined {
  const names = Object.keys(files)
  return known.find(
    (one) => names.length === Object.keys(one.files).length && names.every((name) => files[name] === one.files[name]),
  )?.lab
}
