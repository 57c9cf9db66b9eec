import fs from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync, zipSync, type Zippable } from 'fflate'
import { listFiles } from '../../node/system/files.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { PlatformOfPage } from '../site/page.ts'
import { courseStructure } from './cmi5.ts'
import { launchPage, launchText } from './lesson-redirect-page.ts'
import type { Outline } from './outline.ts'
import { imsManifest, extractScoIds } from './scorm.ts'

export type PackageKind = PlatformOfPage['kind']
const MANIFEST: Record<PackageKind, string> = { scorm: 'imsmanifest.xml', cmi5: 'cmi5.xml' }

const COMPRESSED_ALREADY = /\.(gz|br|xz|png|woff2?)$/
/** fflate writes local time. A fixed time makes the package of the same course identical each time. */
const MTIME = new Date(1980, 0, 1)

/**
 * Packs a course's site, `folder`, into a package for a learning platform. A cmi5 package always has a unit per
 * lesson.
 */
export function packageSite(
  kind: PackageKind,
  outline: Outline,
  folder: string,
  { perLesson = false } = {},
): Uint8Array {
  const launched = perLesson || kind === 'cmi5' ? outline.parts.flatMap(({ lessons }) => lessons) : []
  const site = listFiles(folder)
  const entries: Zippable = {}
  const add = (name: string, content: Uint8Array): void => {
    entries[name] = [content, { level: COMPRESSED_ALREADY.test(name) ? 0 : 9, mtime: MTIME }]
  }
  // The manifest comes first, because platforms look for it first.
  add(MANIFEST[kind], Buffer.from(kind === 'scorm' ? imsManifest(outline, site, perLesson) : courseStructure(outline)))
  for (const lesson of launched) add(launchPage(lesson.name), Buffer.from(launchText(lesson)))
  for (const name of site) add(name, fs.readFileSync(path.join(folder, name)))
  return zipSync(entries)
}

/** Refuses to replace anything but an older package. */
export function assertReplaceablePackage(file: string): void {
  if (!fs.existsSync(file)) return
  if (
    fs.statSync(file).isFile() &&
    namesIn(fs.readFileSync(file)).some((name) => Object.values(MANIFEST).includes(name))
  )
    return
  throw new UsageError(`${file} already exists and is not a course package. Choose another file with --out.`)
}

/** Returns the text of a file in a package; '' if either is missing. */
export function readFromPackage(file: string, wanted: string): string {
  if (!fs.existsSync(file)) return ''
  const found = unzipSync(fs.readFileSync(file), { filter: ({ name }) => name === wanted })[wanted]
  return found === undefined ? '' : strFromU8(found)
}

/** Returns the identifiers of the SCOs in a package; none if there is no such file, or if it is for cmi5. */
export const scosOfPackage = (file: string): string[] => extractScoIds(readFromPackage(file, MANIFEST.scorm))

function namesIn(zip: Uint8Array): string[] {
  const names: string[] = []
  try {
    unzipSync(zip, {
      filter: ({ name }) => {
        names.push(name)
        return false
      },
    })
  } catch {
    /* The file is not a zip. */
  }
  return names
}
