import fs from 'node:fs'
import path from 'node:path'
import { AUTHORING } from '../../contract/authoring-library.ts'
import { INDEX_SETTING } from '../../contract/packages.ts'
import { LAUNCHER_SCRIPT } from '../lms/launcher.ts'
import { writeIndexSetting, type IndexSetting } from '../../node/packages/index-setting.ts'
import { Progress } from '../../node/system/step-progress.ts'
import { pageForAnyCourse, ensureXzFile } from './built-page.ts'
import { addVariants } from './compress.ts'
import type { SiteCourse } from './course.ts'
import { finishSite, refuseLargeFiles } from './finish-site.ts'
import type { OptionalPart } from './optional-parts.ts'
import { isPackedOfEditor } from './pack-editor.ts'
import { pageFiles, type HostedPage, type PlatformOfPage } from './page.ts'
import type { XzSource } from './xz.ts'

export interface SiteOptions {
  /** Quick to build, but larger. */
  local: boolean
  leftOut: readonly OptionalPart[]
  index: IndexSetting
  /** Set if the site goes into a package for a learning platform. */
  platform?: PlatformOfPage
  hosted?: HostedPage | undefined
  /** A school serves the site. */
  isSchool?: boolean
  /** What `pageForAnyCourse` has returned, if it has been asked already. */
  from?: { page: string; image: string }
  /** [K61] Make only the files that depend on the course. */
  omitsCommon?: boolean
}

interface MadeSite {
  /** Whether a file of the site depends on the course. The others are common to all sites with these options. */
  isOfCourse(name: string): boolean
  /** False if xz was wanted, but not available. */
  isCompressed: boolean
}

/** WebContainers need headers that learning platforms do not send. */
const OF_WEB_CONTAINERS = ['host', 'isolated.html']

/** Builds a course's site beside `out`, and passes its folder to `finish`. */
export async function makeSite(
  { look, inPage, files }: SiteCourse,
  out: string,
  { local, leftOut, index, platform, hosted, isSchool, from, omitsCommon }: SiteOptions,
  finish: (folder: string) => void,
): Promise<MadeSite> {
  const { page, image } = from ?? (await pageForAnyCourse())
  // A name that no user would choose, and the same each time, so that a killed build's folder is cleared away.
  const next = path.join(path.dirname(out), `.${path.basename(out)}.faultline-next`)
  fs.rmSync(next, { recursive: true, force: true })
  const progress = new Progress('Site')
  try {
    const isCopied = (file: string): boolean => !isPackedOfEditor(file) && path.basename(file) !== LAUNCHER_SCRIPT
    if (!omitsCommon) fs.cpSync(page, next, { recursive: true, filter: isCopied })
    const own = pageFiles((name) => fs.readFileSync(path.join(page, name), 'utf8'), {
      look,
      inPage,
      added: [...files.keys()],
      platform,
      hosted,
      isSchool,
    })
    for (const [name, content] of [...files, ...own]) {
      fs.mkdirSync(path.dirname(path.join(next, name)), { recursive: true })
      fs.writeFileSync(path.join(next, name), content)
    }
    writeIndexSetting(next, index)
    if (platform)
      for (const name of [...OF_WEB_CONTAINERS, AUTHORING]) fs.rmSync(path.join(next, name), { recursive: true })
    const target = local ? 'local' : platform ? 'platform' : 'host'
    // Brotli would take most of a minute, and few hosts serve such files.
    const variants = local || platform ? [] : (['gz'] as const)
    let isCompressed = true
    const xzOf: XzSource = async (job) => {
      const file = await ensureXzFile(job)
      isCompressed &&= file !== null
      return file
    }
    if (omitsCommon) {
      await addVariants(next, variants)
      refuseLargeFiles(next)
    } else {
      const editor = path.join(page, 'editor')
      await finishSite(next, { image, editor, target, variants, xzOf: local ? undefined : xzOf, leftOut }, progress)
    }
    progress.note('done')
    finish(next)
    const names = new Set([...files.keys(), ...own.keys(), INDEX_SETTING])
    return { isOfCourse: (name) => names.has(name) || names.has(name.replace(/\.gz$/, '')), isCompressed }
  } finally {
    fs.rmSync(next, { recursive: true, force: true })
    progress.end()
  }
}
