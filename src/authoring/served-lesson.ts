import type { FileEdits, Files } from '../contract/files.ts'
import type { SourceProblem } from '../contract/lab.ts'
import type { Lesson } from '../contract/lesson.ts'
import type { CourseInPage } from '../course/lesson/course-in-page.ts'
import type { EarlierMilestone } from '../course/lesson/inherit-files.ts'
import type { LessonTargets } from '../course/lesson/links.ts'
import type { VariantReport } from './variant-report.ts'

/** What `faultline author` tells the page's editor besides the lesson's files. Each is sent whole when it changes. */
export interface LessonAnnouncements {
  context: LessonContext
  results: LessonResults
}

/** What the editor needs of the course, to read the lesson's files as the commands do. */
export interface LessonContext extends Required<Omit<LessonTargets, 'unlinked'>> {
  id: string
  part: Lesson['part']
  templates: Record<string, Files>
  continued: EarlierMilestone[]
  hasGuards: boolean
  /** The lesson's world.ts as a module for the page; '' if it has none that works. */
  world: string
}

/** How far the check of the lesson's folder has come. */
export interface LessonResults {
  /** Of the files that are checked: see `computeFilesDigest`. */
  digest: string
  /** What the messages have before the name of a file of the lesson. */
  prefix: string
  /** `blocked`: the lesson has a mistake with which no check can run. */
  status: 'running' | 'done' | 'blocked'
  /** Mistakes in the files of the lesson or its course, by their paths from the lesson's folder. */
  problems: SourceProblem[]
  /** Other reasons why the lesson cannot be checked. */
  broken: string[]
  variants: VariantReport[]
  /** What the lesson still lacks. */
  wants: string[]
  /** What else the author should know. */
  notes: string[]
  /** What the editor keeps up to date. The command itself writes none of it. */
  upkeep: FileEdits
  /** The number of checks that had to run, each on every seed. The results of the others cannot have changed. */
  ran: number
  /** The lesson's page for learners, as it was when the lesson last had no mistake. */
  site: { version: string; packages: CourseInPage['packages'] } | null
}
