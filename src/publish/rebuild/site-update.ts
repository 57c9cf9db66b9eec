import fs from 'node:fs'
import path from 'node:path'
import { PLATFORM_PAGE } from '../../contract/lms-launcher.ts'
import { OWN_FILES } from '../../node/output/own-files.ts'
import { listFiles } from '../../node/system/files.ts'
import { pageForAnyCourse } from '../site/built-page.ts'
import type { SiteCourse } from '../site/course.ts'
import { webContainerTags } from '../site/isolated-page.ts'
import type { SiteOptions } from '../site/make-site.ts'
import { checksumOf, isIntact, type Checksums } from './checksums.ts'
import { digestCourse, type CourseDigests } from './course-digests.ts'
import { readMemo, writeMemo } from './memo-file.ts'
import { stampOf, stampOfFaultline } from './stamps.ts'

/** What is known of the last build into a folder. */
interface Earlier<Report> {
  /** Of the course and the command's settings; null if the next build may differ even so. */
  courseKey: string | null
  /** Of Faultline with its page and sandbox. */
  stamp: string
  /** Of the options that decide the `common` files. */
  commonKey: string
  /** The files that do not depend on the lessons: the page, the sandbox and the editor. */
  common: string[]
  checksums: Checksums
  report: Report
}

interface Places {
  /** The course's lessons/. */
  lessons: string
  out: string
  /** Where to keep what is known of `out`. */
  memo: string
}

/** Change it together with `Earlier`. */
const FORMAT = 'site 1'

/** A build depends on these even if it does not write them: they decide what it may replace. */
const WATCHED = [OWN_FILES, PLATFORM_PAGE]

/**
 * [K60] [K61] Brings the site in a folder up to date, with no more work than what has changed requires. `Report` is
 * what a command says about a site, and repeats if nothing has changed. Make one before reading the course.
 */
export class SiteUpdate<Report> {
  readonly #places: Places
  readonly #settings: unknown
  readonly #ofFaultline = stampOfFaultline()
  readonly #before: CourseDigests
  readonly #earlier: Earlier<Report> | undefined
  #page: ReturnType<typeof pageForAnyCourse> | undefined
  #hasWarned = false

  /** `settings`: whatever else decides the site or the report. */
  constructor(places: Places, settings: unknown) {
    this.#places = { ...places, out: path.resolve(places.out) }
    this.#settings = [settings, webContainerTags()]
    this.#before = digestCourse(places.lessons)
    this.#earlier = readMemo(places.memo, FORMAT)
  }

  /** Returns the last build's report if that build is still current. */
  async findCurrent(): Promise<Report | undefined> {
    const earlier = this.#earlier
    const isSame = earlier?.courseKey === this.#keyOf(this.#before) && earlier.stamp === (await this.#stamp())
    return isSame ? this.#findIntact()?.report : undefined
  }

  /**
   * Runs `read`, which reads the course. If that warns, as of a package that could not be fetched, the next build
   * reads it again, and so tries again or repeats the warning.
   */
  async read<T>(read: () => Promise<T>): Promise<T> {
    const { stderr } = process
    const { write } = stderr
    stderr.write = (...given: unknown[]): boolean => {
      this.#hasWarned = true
      return Reflect.apply(write, stderr, given) as boolean
    }
    try {
      return await read()
    } finally {
      stderr.write = write
    }
  }

  /**
   * Builds the site. `install` gets a folder with its new files, and the names of the others, which are in place
   * already. `describe` gets the site's size in bytes.
   */
  async write(
    course: SiteCourse,
    options: SiteOptions,
    install: (folder: string, kept: ReadonlySet<string>) => void,
    describe: (size: number) => Report,
  ): Promise<Report> {
    const { lessons, out, memo } = this.#places
    const now = digestCourse(lessons)
    // If a lesson was saved meanwhile, nobody knows which version has been read.
    const courseKey = now.authored === this.#before.authored && !this.#hasWarned ? this.#keyOf(now) : null
    const stamp = await this.#stamp()
    const commonKey = JSON.stringify([options.local, options.leftOut.map(({ name }) => name)])
    const intact = this.#findIntact()
    const common = intact?.stamp === stamp && intact.commonKey === commonKey ? intact.common : undefined

    const { makeSite } = await import('../site/make-site.ts')
    let [made, kept] = [[] as string[], new Set<string>()]
    const { isOfCourse, isCompressed } = await makeSite(
      course,
      out,
      { ...options, from: await this.#page!, omitsCommon: common !== undefined },
      (folder) => {
        made = listFiles(folder)
        const same = made.filter((name) => intact?.checksums.get(name) && isSameFile(name, folder, out))
        for (const name of same) fs.rmSync(path.join(folder, name))
        kept = new Set([...(common ?? []), ...same])
        install(folder, kept)
      },
    )

    const checksums: Checksums = new Map()
    for (const name of new Set([...kept, ...made, ...WATCHED]))
      checksums.set(name, kept.has(name) ? intact!.checksums.get(name)! : checksumOf(path.join(out, name)))
    const report = describe([...checksums.values()].reduce((sum, checksum) => sum + (checksum?.[0] ?? 0), 0))
    const earlier: Earlier<Report> = {
      ...{ courseKey, stamp, commonKey, checksums, report },
      common: common ?? made.filter((name) => !isOfCourse(name)),
    }
    // A site that had to do without xz is made again, because Python may be there by then.
    if (isCompressed) writeMemo(memo, FORMAT, earlier)
    return report
  }

  #keyOf({ all }: CourseDigests): string {
    return JSON.stringify([all, this.#settings])
  }

  async #stamp(): Promise<string> {
    const { page, image } = await (this.#page ??= pageForAnyCourse())
    return `${this.#ofFaultline} ${stampOf([page, image])}`
  }

  /** Returns the last build if all its files are as it left them. */
  #findIntact(): Earlier<Report> | undefined {
    const earlier = this.#earlier
    return earlier && isIntact(this.#places.out, earlier.checksums) ? earlier : undefined
  }
}

const isSameFile = (name: string, one: string, other: string): boolean =>
  fs.readFileSync(path.join(one, name)).equals(fs.readFileSync(path.join(other, name)))
