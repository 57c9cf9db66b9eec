import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { IndexSetting } from '../../node/packages/index-setting.ts'
import { pageForAnyCourse } from '../site/built-page.ts'
import type { SiteCourse } from '../site/course.ts'
import { makeSite } from '../site/make-site.ts'
import type { OptionalPart } from '../site/optional-parts.ts'
import { writeAtomic } from '../../node/system/files.ts'
import { LAUNCHER_SCRIPT, launcherPage } from './launcher.ts'
import { buildCourseOutline } from './outline.ts'
import { packageSite, type PackageKind } from './package.ts'

interface PackageOptions {
  kind: PackageKind
  perLesson: boolean
  local: boolean
  leftOut: readonly OptionalPart[]
  index: IndexSetting
  /** The address of the course's site, if the package opens that instead of containing it. */
  site: string | undefined
}

/** Writes a course's package for a learning platform. */
export async function writePackage(course: SiteCourse, out: string, options: PackageOptions): Promise<void> {
  const { kind, perLesson, local, leftOut, index, site } = options
  const outline = buildCourseOutline(course)
  const write = (folder: string): void => writeAtomic(out, packageSite(kind, outline, folder, { perLesson }))
  if (site === undefined) {
    await makeSite(course, out, { local, leftOut, index, platform: { kind, course: outline.name } }, write)
    return
  }
  const { page } = await pageForAnyCourse()
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-launcher-'))
  try {
    fs.copyFileSync(path.join(page, LAUNCHER_SCRIPT), path.join(folder, LAUNCHER_SCRIPT))
    fs.writeFileSync(path.join(folder, 'index.html'), launcherPage(outline.title, { kind, site }))
    write(folder)
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}
